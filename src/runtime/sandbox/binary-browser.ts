// `#quickjs-binary` in the page and its workers. The build copies the file and rewrites its URL.

export async function loadQuickJsBinary(): Promise<Uint8Array<ArrayBuffer>> {
  const response = await fetch(
    new URL('../../../node_modules/@jitl/quickjs-wasmfile-release-sync/dist/emscripten-module.wasm', import.meta.url),
  );
  if (!response.ok) throw new Error(`The server answered ${response.status}.`);
  return new Uint8Array(await response.arrayBuffer());
}
