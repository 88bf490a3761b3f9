// For benchmarks: hides IndexedDB and `navigator.storage` from a worker before the engine looks for them.
Object.defineProperty(globalThis, 'indexedDB', { value: undefined });
Object.defineProperty(globalThis.navigator, 'storage', { value: undefined });
