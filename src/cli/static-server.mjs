// A plain static web server: the files of one folder under some path, and nothing else. For the laboratory on one's own machine, and for the journeys.
// Plain JavaScript, so that Node runs it as it stands.
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join, normalize } from 'node:path';

const TYPES = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.webmanifest': 'application/manifest+json',
};

/** Not listening yet. `base` begins and ends with a slash. */
export const serveFolder = (folder, base = '/') =>
  createServer(async (request, response) => {
    const inside = fileAsked(request.url ?? '/', base);
    try {
      const body = inside === null ? null : await readFile(join(folder, inside));
      if (body === null) response.writeHead(404).end();
      else response.writeHead(200, { 'content-type': TYPES[extname(inside)] ?? 'application/octet-stream' }).end(body);
    } catch {
      response.writeHead(404).end();
    }
  });

/** Its place in the folder; null: the address is none, or leads out of it. */
function fileAsked(url, base) {
  try {
    const path = decodeURIComponent(new URL(url, 'http://localhost').pathname);
    const inside = normalize(path.slice(base.length) || 'index.html');
    return path.startsWith(base) && !inside.startsWith('..') ? inside : null;
  } catch {
    return null;
  }
}
