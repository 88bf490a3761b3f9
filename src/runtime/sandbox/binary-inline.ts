// `#quickjs-binary` in the npm package and in a standalone page, which embed the file in a script.
import dataUrl from '@jitl/quickjs-wasmfile-release-sync/wasm?url&inline';

export function loadQuickJsBinary(): Promise<Uint8Array<ArrayBuffer>> {
  const bytes = atob(dataUrl.slice(dataUrl.indexOf(',') + 1));
  return Promise.resolve(new Uint8Array(bytes.length).map((_, index) => bytes.charCodeAt(index)));
}
