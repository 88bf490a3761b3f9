// `#quickjs-binary` in a checkout that runs on Node.
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';

export const loadQuickJsBinary = (): Promise<Uint8Array<ArrayBuffer>> =>
  readFile(createRequire(import.meta.url).resolve('@jitl/quickjs-wasmfile-release-sync/wasm'));
