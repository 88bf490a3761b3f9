// Service worker for offline use. It caches the files of one build, as listed by build.ts, and never touches stored runs. The page is
// network-first, so that a reload picks up a new build and redirects are followed. Assets have content hashes in their names and are
// cache-first.
// `?from=copy` forces the cached page, which gives access to the runs of a URL that redirects elsewhere. `?from=server` bypasses this
// worker.
const FILE_HASHES = '%FILES%';
const PAGE_HTML = '%PAGE%';
const VERSION = '%VERSION%';

const SCOPE = self.registration.scope;
const CACHE_PREFIX = `synod ${SCOPE} `;
const CACHE_NAME = CACHE_PREFIX + VERSION;
/** The cached page is used if the server has not responded within this time. */
const SERVER_TIMEOUT_MS = 3000;
/** Browsers open six connections to an HTTP/1.1 server. The page needs the others for what it loads on demand. */
const PARALLEL_DOWNLOADS = 4;

self.addEventListener('install', (event) => {
  // Activate without waiting for tabs to close, because an older page may be unable to read what a newer one has stored.
  self.skipWaiting();
  event.waitUntil(fillCache());
});
// Take control on the first visit instead of the second.
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));
// The page asks for this once it has loaded, because the browser may have evicted the cache.
self.addEventListener('message', (event) => event.data === 'refill' && event.waitUntil(fillCache().catch(() => undefined)));
self.addEventListener('fetch', (event) => {
  const { method, mode, url } = event.request;
  // Leave requests outside Synod to the browser.
  if (method !== 'GET' || !url.startsWith(SCOPE)) return;
  const name = url.slice(SCOPE.length).replace(/[?#].*/, '');
  if (mode === 'navigate' && (name === '' || name === 'index.html')) {
    const from = new URL(url).searchParams.get('from');
    if (from !== 'server') event.respondWith(servePage(event, from === 'copy'));
  } else if (Object.hasOwn(FILE_HASHES, name) || name.startsWith('assets/')) event.respondWith(serveFile(event.request));
});

/** Caches the missing files. The page is stored last, so its presence means that the cache is complete. */
async function fillCache() {
  const cache = await caches.open(CACHE_NAME);
  const cachedUrls = new Set((await cache.keys()).map((request) => request.url));
  const missing = Object.keys(FILE_HASHES).filter((name) => !cachedUrls.has(SCOPE + name));
  // Cache files independently, so that a retry after a network failure loads only the rest.
  const errors = [];
  const cacheRemainingFiles = async () => {
    while (missing.length > 0) await cacheFile(cache, missing.shift()).catch((error) => errors.push(error));
  };
  await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, cacheRemainingFiles));
  if (errors.length > 0) throw errors[0];
  await cache.put(SCOPE, cachedPageResponse());
}

async function cacheFile(cache, name) {
  // Check integrity, because many servers return a fallback page for a missing file, for example during a deployment.
  const response = await fetch(SCOPE + name, { cache: 'no-cache', priority: 'low', integrity: FILE_HASHES[name] });
  // Drop the other headers and the redirect history: a response with `Vary` might not match later, and a redirected one would be rejected.
  await cache.put(SCOPE + name, new Response(response.body, { headers: { 'content-type': response.headers.get('content-type') ?? '' } }));
}

async function servePage(event, forceCached) {
  const isCacheComplete = (await matchCache(SCOPE, CACHE_NAME)) !== undefined;
  if (!isCacheComplete) return revalidatePage(event.request);
  event.waitUntil(deleteOldCaches());
  if (forceCached) return cachedPageResponse();
  const timeout = new Promise((resolve) => setTimeout(resolve, SERVER_TIMEOUT_MS));
  const response = await Promise.race([fetchPage(event.request).catch(() => undefined), timeout]);
  if (response === undefined || response.status >= 500) return cachedPageResponse();
  // A redirect reaches the worker as an opaque response with status 0, which the browser still follows.
  return response.status < 400 ? response : cachedPageResponse(response.status);
}

/** Always asks the server. A page in the HTTP cache may be from a build whose files are gone, or that does not know a newer address. */
async function revalidatePage(request) {
  const response = await fetch(request, { cache: 'no-cache' });
  // With options, `fetch` does not send `Sec-Fetch-Mode: navigate`. A server may need that header to redirect to its login page.
  return response.status === 401 || response.status === 403 ? fetch(request) : response;
}

/** Fetches the page and reads its whole body, since a server may stall partway through. */
async function fetchPage(request) {
  const response = await revalidatePage(request);
  if (response.ok) await response.clone().text();
  return response;
}

/** Builds a response from the embedded page. If the server returned an error, its status is passed to the page in `data-refusal`. */
function cachedPageResponse(errorStatus) {
  const text = errorStatus === undefined ? PAGE_HTML : PAGE_HTML.replace('<html', `<html data-refusal="${errorStatus}"`);
  return new Response(text, { headers: { 'content-type': 'text/html; charset=utf-8' } });
}

// Also search older caches: a tab opened before this build needs its own files, which the server may have removed.
const serveFile = async (request) => (await matchCache(request, CACHE_NAME)) ?? (await matchCache(request)) ?? fetch(request);

/** Searches the named cache, or all caches. Returns undefined on a read error, so that the caller falls back to the network. */
const matchCache = (request, cacheName) => caches.match(request, { ignoreSearch: true, cacheName }).catch(() => undefined);

/** Deletes older builds once no open page can need them. Cache names are in creation order; a newer cache may still be filling. */
async function deleteOldCaches() {
  const windows = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  if (windows.length > 0) return;
  const cacheNames = (await caches.keys()).filter((name) => name.startsWith(CACHE_PREFIX));
  await Promise.all(cacheNames.slice(0, cacheNames.indexOf(CACHE_NAME)).map((name) => caches.delete(name)));
}
