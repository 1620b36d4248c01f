// Earlier releases of exercise 3 declared `Steps` in their first cell, and saved answers that are
// generators use it as their return type. An update replaces that cell but keeps the answers, so
// the type has to be available without an import.
declare global {
  /**
   * The return type of an answer that is a generator, with `yield` in place of `await`.
   *
   * @deprecated Write the answer as an `async` function instead. This type is kept because saved
   *   answers to earlier releases of exercise 3 use it.
   */
  // oxlint-disable-next-line no-explicit-any -- each `yield` returns the reply to a different request
  interface Steps extends Generator<unknown, boolean | void, any> {}
}

// oxlint-disable-next-line require-module-specifiers -- only a module can declare a global type
export {};
