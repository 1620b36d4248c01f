/**
 * A line of shell with the git commands that nbgitpuller 1.3 runs in an existing clone, if the student
 * has deleted no file and has no untracked file that the course has added.
 */
export const NBGITPULLER = [
  'git fetch -q',
  'git reset -q --mixed',
  "git diff-files --quiet || git commit -qam 'Automatic commit by nbgitpuller'",
  'git merge -q -Xours @{upstream}',
].join('; ');
