// Build plugin that generates the offline service worker with the list of this build's files. The development server has no service worker.
import { createHash } from 'node:crypto';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join, relative, resolve, sep } from 'node:path';
import type { Plugin } from 'vite';
import { OFFLINE_WORKER_FILE } from '../../../src/ui/state/persistence/offline.ts';
import { STANDALONE_CODE_HTML_FILENAME, STANDALONE_HTML_FILENAME } from '../../../src/core/trace/standalone-page.ts';
import { LICENSE_NOTICES_FILE } from '../license-notices.ts';

export function offlinePlugin(): Plugin {
  let folder = '';
  return {
    name: 'synod:offline',
    apply: 'build',
    configResolved(config) {
      folder = resolve(config.root, config.build.outDir);
    },
    async closeBundle() {
      const files = await readBuildFiles(folder);
      const source = await readFile(new URL('offline.js', import.meta.url), 'utf8');
      await writeFile(join(folder, OFFLINE_WORKER_FILE), renderServiceWorker(source, files));
    },
  };
}

/** A template that works offline has a copy in `assets`. The page never loads the license notices. */
const UNCACHED_FILES = [OFFLINE_WORKER_FILE, STANDALONE_HTML_FILENAME, STANDALONE_CODE_HTML_FILENAME, LICENSE_NOTICES_FILE];

async function readBuildFiles(folder: string): Promise<ReadonlyMap<string, Buffer>> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = entries.filter((e) => e.isFile()).map((e) => join(e.parentPath, e.name));
  const names = paths.map((path) => relative(folder, path).replaceAll(sep, '/')).filter((name) => !UNCACHED_FILES.includes(name));
  return new Map(await Promise.all(names.sort().map(async (name) => [name, await readFile(join(folder, name))] as const)));
}

/** Fills in the service worker template with the page's HTML and the hashes of the other files. Any changed byte gives a new version. */
export function renderServiceWorker(source: string, files: ReadonlyMap<string, Buffer>): string {
  const hashes = [...files].map(([name, bytes]) => [name, `sha256-${hashOf(bytes)}`] as const);
  const others = Object.fromEntries(hashes.filter(([name]) => name !== PAGE));
  return source
    .replace(`'%FILES%'`, () => JSON.stringify(others))
    .replace(`'%PAGE%'`, () => JSON.stringify(files.get(PAGE)?.toString() ?? ''))
    .replace('%VERSION%', hashOf(JSON.stringify(hashes)));
}

const PAGE = 'index.html';

const hashOf = (data: Buffer | string): string => createHash('sha256').update(data).digest('base64');
