import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';

const pathOf = (file: string): string => fileURLToPath(new URL(`../../../${file}`, import.meta.url));

/** Embeds QuickJS in the CLI and the library. Its loader for browsers imports nothing and also runs on Node, so the library stays portable. */
export const SANDBOX_ALIASES: Readonly<Record<string, string>> = {
  '#quickjs-binary': pathOf('src/runtime/sandbox/binary-inline.ts'),
  '@jitl/quickjs-wasmfile-release-sync/emscripten-module': pathOf(
    'node_modules/@jitl/quickjs-wasmfile-release-sync/dist/emscripten-module.browser.mjs',
  ),
};

/** The sandbox passes the binary to QuickJS's loader. The loader's own reference would make a bundler look for a second copy. */
export const singleBinaryPlugin: Plugin = {
  name: 'synod:single-quickjs-binary',
  enforce: 'pre',
  transform: {
    filter: { id: /emscripten-module\.browser\.mjs$/ },
    handler: (code) => code.replace('new URL("emscripten-module.wasm",import.meta.url)', '{}'),
  },
};
