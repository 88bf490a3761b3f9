// Builds the package's lib/ folder as plain JavaScript with no runtime dependencies: the lazily loaded CLI commands, and the engine as a
// typed library.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { defineConfig, type Plugin } from 'vite';
import { licenseNoticePlugins } from '../license-notices.ts';
import { SANDBOX_ALIASES, singleBinaryPlugin } from './embed-sandbox.ts';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const API_ENTRY = `${ROOT}src/api/index.ts`;

/** Emits the library's type declarations. The public API imports no types, so a single file is enough. */
function declarationsPlugin(): Plugin {
  return {
    name: 'synod:types',
    generateBundle() {
      const { outputText, diagnostics = [] } = ts.transpileDeclaration(readFileSync(API_ENTRY, 'utf8'), { fileName: API_ENTRY });
      const [problem] = diagnostics;
      if (problem !== undefined) this.error(ts.flattenDiagnosticMessageText(problem.messageText, '\n'));
      if (/\bimport\b.*\bfrom\b/.test(outputText)) this.error(`${API_ENTRY} shows types of other files.`);
      this.emitFile({ type: 'asset', fileName: 'index.d.ts', source: outputText });
    },
  };
}

export default defineConfig({
  root: ROOT,
  publicDir: false,
  plugins: [declarationsPlugin(), singleBinaryPlugin, licenseNoticePlugins().main],
  // On Node, this dependency of PDFKit reads a data file from its own folder. Its browser variant embeds the data.
  resolve: {
    alias: {
      '#binary-trie': `${ROOT}node_modules/unicode-properties/binaryTrie.browser.js`,
      ...SANDBOX_ALIASES,
    },
  },
  ssr: { noExternal: true, target: 'node' },
  build: {
    ssr: true,
    outDir: 'lib',
    emptyOutDir: true,
    target: 'node26',
    minify: true,
    rolldownOptions: {
      input: { index: API_ENTRY, synod: `${ROOT}src/cli/bin.ts` },
      output: {
        entryFileNames: '[name].js',
        chunkFileNames: 'parts/[name]-[hash].js',
        banner: ({ name }) => (name === 'synod' ? '#!/usr/bin/env node' : ''),
      },
    },
  },
});
