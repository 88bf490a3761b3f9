// @vitest-environment happy-dom
import { afterEach, expect, it, vi } from 'vitest';
import { makeStandalonePage } from './standalone-export.ts';

const templateOf = (version: string): string =>
  `<title></title><meta content="${version}"><script type="application/x-ndjson" id="synod-run"></script>`;

function exportWith(response: Response): Promise<Blob> {
  document.head.innerHTML = '<meta name="stand-alone.html" content="assets/stand-alone-build-b.html" data-version="build-b">';
  vi.stubGlobal('fetch', async ({ pathname }: URL) => (pathname === '/assets/stand-alone-build-b.html' ? response : Response.error()));
  return makeStandalonePage('', 'A run');
}

afterEach(() => void vi.unstubAllGlobals());

it('exports the template that the page names', async () => {
  expect(await (await exportWith(new Response(templateOf('build-b')))).text()).toContain('build-b');
});

it.each([
  ['another build', new Response(templateOf('build-c'))],
  ['a fallback page', new Response('<p>Welcome</p>')],
  ['no file', new Response('', { status: 404 })],
])('says that the template is gone if the server has %s', async (_, response) => {
  await expect(exportWith(response)).rejects.toThrow('no longer has the template of this version');
});
