// Static file server for one folder, used by the local lab and the end-to-end tests. Plain JavaScript, so that Node runs it without a build
// step.
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join, normalize } from 'node:path';

export const CONTENT_TYPES = {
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
export const serveFolder = (folder, base = '/') =>
  createServer(async (request, response) => {
    const relativePath = resolveRequestPath(request.url ?? '/', base);
    try {
      const body = relativePath === null ? null : await readFile(join(folder, relativePath));
      if (body === null) response.writeHead(404).end();
      else response.writeHead(200, { 'content-type': CONTENT_TYPES[extname(relativePath)] ?? 'application/octet-stream' }).end(body);
    } catch {
      response.writeHead(404).end();
    }
  });

/** Returns the requested path relative to the folder, or null if the URL is invalid or points outside the folder. */
function resolveRequestPath(url, base) {
  try {
    const path = decodeURIComponent(new URL(url, 'http://localhost').pathname);
    const relativePath = normalize(path.slice(base.length) || 'index.html');
    return path.startsWith(base) && !relativePath.startsWith('..') ? relativePath : null;
  } catch {
    return null;
  }
}
