/** Returns the record that the kernel would save with a result that this code has produced. */
export function recordOf(result: object, code: string[] = []): unknown {
  return Reflect.get(result, Symbol.for('Jupyter.metadata'))?.(code).lease_lab;
}
