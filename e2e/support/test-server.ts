// A static web server whose failures the test controls. Small pages with the real service worker (tools/build/offline) stand in for app
// builds.
import { readFileSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { type AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { renderServiceWorker } from '../../tools/build/offline/build.ts';

export type SiteFiles = ReadonlyMap<string, Buffer>;

/** Returns true if it handled the request, or false to let the server send the file. */
export type RequestInterceptor = (request: IncomingMessage, response: ServerResponse, name: string) => boolean;

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
};

export class TestServer {
  files: SiteFiles;
  intercept: RequestInterceptor = () => false;
  /** Names of the requested files, in order. */
  readonly requested: string[] = [];
  readonly #server: Server;
  #port = 0;

  constructor(files: SiteFiles) {
    this.files = files;
    this.#server = createServer((request, response) => this.#answer(request, response));
  }

  get address(): string {
    return `http://127.0.0.1:${this.#port}/lab/`;
  }

  /** A restart reuses the same port. */
  async start(): Promise<this> {
    await new Promise<void>((resolve) => this.#server.listen(this.#port, '127.0.0.1', resolve));
    this.#port = (this.#server.address() as AddressInfo).port;
    return this;
  }

  async stop(): Promise<void> {
    if (!this.#server.listening) return;
    const stopped = new Promise((closed) => this.#server.close(closed));
    this.#server.closeAllConnections();
    await stopped;
  }

  #answer(request: IncomingMessage, response: ServerResponse): void {
    const path = new URL(request.url!, this.address).pathname;
    const name = decodeURIComponent(path.startsWith('/lab/') ? path.slice(5) || 'index.html' : path);
    this.requested.push(name);
    if (this.intercept(request, response, name)) return;
    // Add the trailing slash, as static servers do for a folder.
    if (path === '/lab') return void response.writeHead(301, { location: '/lab/' }).end();
    const file = this.files.get(name);
    if (file === undefined) return void response.writeHead(404).end('There is no such file.');
    response.writeHead(200, { 'content-type': CONTENT_TYPES[extname(name)] ?? 'application/octet-stream' }).end(file);
  }
}

const SERVICE_WORKER_SOURCE = readFileSync(new URL('../../tools/build/offline/offline.js', import.meta.url), 'utf8');

/** A minimal build whose page shows `name`, registers the service worker, and can lazily load one file. */
export function makeMinimalSiteFiles(name: string): SiteFiles {
  const files = new Map(
    Object.entries({
      [`assets/late-${name}.js`]: `export const text = 'late ${name}';`,
      [`assets/main-${name}.js`]: `
        document.body.append('build ${name}');
        window.late = async () => (await import('./late-${name}.js')).text;
        window.keep = () => navigator.serviceWorker.register('offline.js', { updateViaCache: 'none' });
        navigator.serviceWorker.controller?.postMessage('refill');
        window.keep().catch(() => undefined);`,
      'index.html': `<!doctype html><html lang="en"><title>${name}</title><body><script type="module" src="./assets/main-${name}.js"></script></body></html>`,
    }).map(([file, text]) => [file, Buffer.from(text)] as const),
  );
  return new Map([...files, ['offline.js', Buffer.from(renderServiceWorker(SERVICE_WORKER_SOURCE, files))]]);
}

/** Reads all files in dist/. */
export async function readBuiltApp(): Promise<SiteFiles> {
  const folder = fileURLToPath(new URL('../../dist', import.meta.url));
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  return new Map(await Promise.all(paths.map(async (path) => [path.slice(folder.length + 1), await readFile(path)] as const)));
}
