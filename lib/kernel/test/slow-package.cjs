// Never finishes loading the first time.
globalThis.loads = (globalThis.loads ?? 0) + 1;
if (globalThis.loads === 1) {
  console.log('begun');
  for (;;);
}
exports.isLoaded = true;
