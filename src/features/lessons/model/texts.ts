/// <reference types="vite/types/importMeta.d.ts" />
// The course's lesson texts, by ID. Vite bundles them for the page and the unit tests; the CLI and the end-to-end tests run unbundled and
// read them from disk.

type Texts = Readonly<Record<string, string>>;

/** Declares only the Node.js APIs used here, because this folder is platform-independent. */
declare const process: {
  getBuiltinModule(name: 'node:fs'): { readdirSync(folder: string): string[]; readFileSync(file: string, encoding: 'utf8'): string };
  getBuiltinModule(name: 'node:url'): { fileURLToPath(url: string): string };
};

/** `./course/gaps.md` → `gaps`. */
const idOf = (path: string): string => path.replace(/^.*\/|\.md$/g, '');

function bundled(): Texts {
  const files = import.meta.glob<string>('./course/*.md', { query: '?raw', import: 'default', eager: true });
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [idOf(path), text]));
}

function fromDisk(): Texts {
  const { readdirSync, readFileSync } = process.getBuiltinModule('node:fs');
  const here = process.getBuiltinModule('node:url').fileURLToPath(import.meta.url);
  const folder = `${here.slice(0, -'texts.ts'.length)}course/`;
  const names = readdirSync(folder).filter((name) => name.endsWith('.md'));
  return Object.fromEntries(names.map((name) => [idOf(name), readFileSync(folder + name, 'utf8')]));
}

/** `import.meta.env` is defined only in code that Vite has bundled. */
export const LESSON_TEXTS: Texts = (import.meta.env as unknown) === undefined ? fromDisk() : bundled();
