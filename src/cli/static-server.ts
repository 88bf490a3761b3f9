// Static file server for one folder, used by the local lab and the end-to-end tests.
import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { extname, join, normalize } from 'node:path';

export const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.jpg': 'image/jpeg',
  '.jpeg': 'image/jpeg',
  '.gif': 'image/gif',
  '.pdf': 'application/pdf',
  '.mp4': 'video/mp4',
  '.webm': 'video/webm',
  '.wasm': 'application/wasm',
  '.woff2': 'font/woff2',
  '.webmanifest': 'application/manifest+json',
};

/** Returns a server that is not yet listening. `base` must begin and end with a slash. */
export const serveFolder = (folder: string, base = '/'): Server =>
  createServer((request, response) => {
    const refuse = (): void => void response.writeHead(404).end();
    const path = resolveRequestPath(request.url ?? '/', base);
    if (path === null) return refuse();
    const headers = { 'content-type': CONTENT_TYPES[extname(path)] ?? 'application/octet-stream' };
    readFile(join(folder, path)).then((body) => response.writeHead(200, headers).end(body), refuse);
  });

/** Returns the requested path relative to the folder, or null if the URL is invalid or points outside the folder. */
function resolveRequestPath(url: string, base: string): string | null {
  try {
    const path = decodeURIComponent(new URL(url, 'http://localhost').pathname);
    const relativePath = normalize(path.slice(base.length) || 'index.html');
    return path.startsWith(base) && !relativePath.startsWith('..') ? relativePath : null;
  } catch {
    return null;
  }
}
