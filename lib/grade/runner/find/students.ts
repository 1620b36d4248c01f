// Decides which student each submitted file belongs to. A single path is a class, unless it is a copy
// of the course. With several paths, each is a student, unless it is a platform's download or a folder
// of submissions for one exercise. In doubt, two rows for one student are better than one row for two.
import groupBy from 'lodash/groupBy';
import sortBy from 'lodash/sortBy';
import uniq from 'lodash/uniq';
import uniqBy from 'lodash/uniqBy';
import { basename } from 'node:path';
import type { ManifestEntry } from '../../../manifest';
import { EXERCISES } from '../cells';
import type { Findings, Found, LeftOut, Place } from './find-submissions';
import { type Identity, uploadIn } from './platform-names';

/** A student, with everything that they have handed in. */
export interface Student extends Identity, Findings {}

/** What the search has found in one of the paths that the user named. */
export interface SearchedPlace extends Findings {
  place: Place;
}

/** Returns the students whose work is in these places, sorted by name. */
export function studentsIn(searched: SearchedPlace[]): Student[] {
  const places = searched.map(nodeOf);
  const owners = ownersAmong(places);
  const roots = withoutCourseNames(owners, places);
  const identities = identify(roots);
  const byStudent = groupBy(roots, (root) => identities.get(root)!.key);
  const students = Object.values(byStudent).map((nodes): Student => {
    const items = uniqBy(
      nodes.flatMap((node) => node.items),
      ({ path }) => path.join('/'),
    );
    return {
      ...identities.get(nodes[0])!,
      found: items.flatMap(({ found }) => found ?? []),
      leftOut: items.flatMap(({ leftOut }) => leftOut ?? []),
    };
  });
  return sortBy(students, ({ name }) => name.toLowerCase());
}

/** A file, folder or zip, with the search's results for everything in it. */
interface Node {
  /** The segments of the absolute path, which continues inside zips. */
  path: string[];
  items: Item[];
  /** The path relative to the user's directory, if the user has named this node. */
  label?: string;
}

interface Item {
  path: string[];
  found?: Found;
  leftOut?: LeftOut;
}

/** The Littlest JupyterHub puts this before a user's name to form the name of their home. */
const HUB_PREFIX = /^jupyter-(?=.)/;
const EXTENSION = /\.(ipynb(\.txt|\.json)?|zip|tar\.\w+|tgz|tar|rar|7z|pdf|html?|docx?|odt|txt)$/i;
/** Files that a platform, a tool or the teacher keeps beside the submissions. */
const NOT_A_STUDENT =
  /^(\..*|__MACOSX|lost\+found|index\.html|readme(\.\w+)?|.*\.(csv|xlsx?|log)|.*\.kept-.*)$/i;

/** The name is normalised, because macOS may store an accent as a separate character. */
const nameOf = ({ path }: Node): string => path.at(-1)!.normalize();
const identityIn = (name: string): Identity | undefined => uploadIn(name)?.student;
const stemOf = (node: Node): string => nameOf(node).replace(EXTENSION, '');

function nodeOf({ place, found, leftOut }: SearchedPlace): Node {
  const path = place.path.split('/');
  // The path isn't normalised, because `..` in a student's zip could then lead to another student.
  const pathOf = (label: string): string[] => {
    if (label === place.label) return path;
    return [...path, ...label.slice(place.label === '.' ? 0 : place.label.length + 1).split('/')];
  };
  const items = [
    ...found.map((each) => ({ path: pathOf(each.notebook), found: each })),
    ...leftOut.map((each) => ({ path: pathOf(each.label), leftOut: each })),
  ];
  return { path, items, label: place.label };
}

function childrenOf({ path, items }: Node): Node[] {
  const inside = items.filter((item) => item.path.length > path.length);
  // The slash keeps a name such as `2024` or `__proto__` from being treated as a special key.
  return Object.values(groupBy(inside, (item) => `/${item.path[path.length]}`)).map((group) => ({
    path: group[0].path.slice(0, path.length + 1),
    items: group,
  }));
}

/** Returns the nodes that each belong to one student, after opening those that hold a class. */
function ownersAmong(siblings: Node[]): Node[] {
  const hasRow = (node: Node): boolean => node.items.some(({ found }) => found);
  const isUpload = (node: Node): boolean =>
    !nameOf(node).startsWith('.') && !!platformIdentityOf(node);
  // In a download, an upload of any kind is a student's. Elsewhere, a name may match by accident.
  const isInDownload = siblings.some((node) => isUpload(node) && hasRow(node));
  const nodes = siblings.filter(
    (node) =>
      !(NOT_A_STUDENT.test(nameOf(node)) || isUnownedCode(node)) ||
      hasRow(node) ||
      (isInDownload && isUpload(node)),
  );
  const withWork = nodes.filter((node) => exercisesIn(node).length > 0);
  const areClasses =
    nodes.length === 1 ||
    (withWork.length > 1 && withWork.every((node) => sharedExercises(childrenOf(node)).length > 0));
  return nodes.flatMap((node) => {
    const children = childrenOf(node);
    if (children.length === 0 || isOneStudent(node)) return [node];
    return areClasses || isDownload(node) ? ownersAmong(children) : [node];
  });
}

/** Recognises a helper file that is beside the class's notebooks, and that no platform has named. */
function isUnownedCode(node: Node): boolean {
  const isFile = childrenOf(node).length === 0;
  return isFile && /\.([cm]?[jt]s|sql)$/.test(nameOf(node)) && !platformIdentityOf(node);
}

/** Returns whether a platform has named most of the files. A single name may match by accident. */
function isDownload({ path, items }: Node): boolean {
  const files = items.filter((item) => !NOT_A_STUDENT.test(item.path.at(-1)!));
  const named = files.filter((item) => item.path.slice(path.length).some(identityIn));
  return named.length > files.length / 2;
}

/** Recognises a platform's folder for a student, a home directory, and a copy of the course. */
function isOneStudent(node: Node): boolean {
  if (platformIdentityOf(node) || HUB_PREFIX.test(nameOf(node))) return true;
  const withWork = childrenOf(node).filter((child) => exercisesIn(child).length > 0);
  return withWork.length > 0 && withWork.every(hasCourseName);
}

/** Reads only the node's own name, because the directories above it may be the teacher's. */
function platformIdentityOf(node: Node): Identity | undefined {
  return identityIn(nameOf(node));
}

/** Returns the platform's folder that a named path leads through, as a glob's paths may. */
function enclosingUpload(node: Node): Node {
  const folder = node.label?.split('/').find(identityIn);
  return folder ? { ...node, path: node.path.slice(0, node.path.lastIndexOf(folder) + 1) } : node;
}

/** Returns whether the course or nbgitpuller has chosen the name, which therefore identifies nobody. */
function hasCourseName(node: Node): boolean {
  const stem = stemOf(node).replace(/-Copy\d+$/, '');
  return (
    /^(lease-lab(-main|-work|_backup_.+)?|exercises|notebooks|solutions)$/.test(stem) ||
    EXERCISES.some(({ file }) => basename(file, '.ipynb') === stem)
  );
}

function exercisesIn({ items }: Node): ManifestEntry[] {
  return uniq(items.flatMap(({ found }) => (found && 'exercises' in found ? found.exercises : [])));
}

/**
 * Returns the exercises that several of these nodes contain, and at least half of those with any
 * work. If there is such an exercise, the nodes are probably the students of a class.
 */
function sharedExercises(nodes: Node[]): ManifestEntry[] {
  const handedIn = nodes
    .filter((node) => !hasCourseName(node))
    .map(exercisesIn)
    .filter((exercises) => exercises.length > 0);
  return EXERCISES.filter((exercise) => {
    const count = handedIn.filter((exercises) => exercises.includes(exercise)).length;
    return count >= Math.max(2, handedIn.length / 2);
  });
}

/**
 * Shortens the paths that the user named until they end in a student's name. For example,
 * `/home/ann/lease-lab/exercises` becomes `/home/ann`. A name that all the paths share is removed
 * too, because the teacher may have renamed the course.
 */
function withoutCourseNames(owners: Node[], places: Node[]): Node[] {
  const parentOf = (node: Node): Node => ({ ...node, path: node.path.slice(0, -1) });
  const canShorten = (node: Node): boolean => node.path.length > 2 && !platformIdentityOf(node);
  const shorten = (node: Node): Node =>
    canShorten(node) && hasCourseName(node) ? shorten(parentOf(node)) : node;

  let named = owners
    .filter((node) => places.includes(node))
    .map(enclosingUpload)
    .map(shorten);
  const shareTheirName = (): boolean =>
    uniqBy(named, nameOf).length === 1 && uniqBy(named, ({ path }) => path.join('/')).length > 1;
  while (named.every(canShorten) && shareTheirName()) named = named.map(parentOf).map(shorten);
  return [...named, ...owners.filter((node) => !places.includes(node))];
}

/**
 * Returns each node's identity. If no platform has named the student, their name is that of their
 * folder or file. The same name in two folders is the same student only if the folders are for
 * different exercises. Otherwise they may be two sections of a class, so the paths become the names.
 */
function identify(nodes: Node[]): Map<Node, Identity> {
  const folderOf = ({ path }: Node): string => `${path.slice(0, -1).join('/')}/`;
  const exercisesByFolder = new Map(
    Object.entries(groupBy(nodes, folderOf)).map(([folder, all]) => [folder, sharedExercises(all)]),
  );
  const namesakes = groupBy(nodes, (node) => `/${stemOf(node)}`);

  function identityOf(node: Node): Identity {
    const folders = uniq(namesakes[`/${stemOf(node)}`].map(folderOf));
    const sets = folders.map((folder) => exercisesByFolder.get(folder)!);
    const areForDifferentExercises =
      sets.every((set) => set.length > 0) && uniq(sets.flat()).length === sets.flat().length;
    const isUnambiguous = folders.length === 1 || areForDifferentExercises;
    const key = (isUnambiguous ? '' : folderOf(node)) + stemOf(node);
    const name = key.replace(HUB_PREFIX, '');
    return { key: `folder ${key}`, name, login: name };
  }

  return new Map(nodes.map((node) => [node, platformIdentityOf(node) ?? identityOf(node)]));
}
