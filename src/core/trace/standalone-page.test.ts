import { describe, expect, it } from 'vitest';
import { readLectureFile, writeLectureFile } from './lecture-file.ts';
import { buildStandalonePage, findEmbeddedTrace, type EmbeddedRun } from './standalone-page.ts';
import { standaloneTemplateNameOf } from './standalone-template.ts';

const TEMPLATE = `<!doctype html><html><head><title>Synod</title></head><body>
<script type="application/x-ndjson" id="synod-run"></script><script>code()</script></body></html>`;

const HOSTILE = '</script><script>bad()</script><!-- <script> $& $1 </title>';

const run = (some: Partial<EmbeddedRun> = {}): EmbeddedRun => ({ trace: '{"a":1}\n', title: 'T', event: null, embed: false, ...some });

const fill = (template: string, some?: Partial<EmbeddedRun>): string => {
  const filled = buildStandalonePage(template, run(some));
  if (!filled.ok) throw new Error(filled.error);
  return filled.value;
};

const traceIn = (page: string): string => /id="synod-run"[^>]*>([\s\S]*?)<\/script>/.exec(page)![1]!;

describe('the standalone page', () => {
  it('contains the trace, the title and the opening options', () => {
    const page = fill(TEMPLATE, { event: 12, embed: true });
    expect(page).toContain('<title>T · Synod</title>');
    expect(page).toContain('id="synod-run" data-event="12" data-embed="">{"a":1}\n</script>');
  });

  it("escapes markup without changing the trace's meaning", () => {
    const trace = `${JSON.stringify({ title: HOSTILE })}\n`;
    const page = fill(TEMPLATE, { trace, title: HOSTILE });
    expect(page.match(/<\/?script/g)).toHaveLength(4);
    expect(page.match(/<\/title>/g)).toHaveLength(1);
    expect(page).not.toContain('<!--');
    expect(JSON.parse(traceIn(page))).toEqual({ title: HOSTILE });
  });

  it('keeps every part of a lecture', () => {
    const lecture = { title: HOSTILE, parts: [`${JSON.stringify({ title: HOSTILE })}\n`, '{"title":"\\u003c"}\n'] };
    const page = fill(TEMPLATE, { trace: writeLectureFile(lecture) });
    expect(page.match(/<\/?script/g)).toHaveLength(4);
    expect(readLectureFile(findEmbeddedTrace(page), 'The page')).toEqual({ ok: true, value: lecture });
  });

  it('has the sandbox only if a part of its lecture has rule code', () => {
    const templateFor = (...parts: string[]): string => standaloneTemplateNameOf(run({ trace: writeLectureFile({ title: 'T', parts }) }));
    expect(templateFor('{"config":{}}')).toBe('stand-alone.html');
    expect(templateFor('{"config":{}}', '{"config":{"rules":{"api":1}}}')).toBe('stand-alone-code.html');
  });

  it('replaces an already embedded run', () => {
    const first = fill(TEMPLATE, { trace: `${JSON.stringify({ title: HOSTILE })}\n`, title: HOSTILE, event: 3, embed: true });
    expect(fill(first, { title: 'Other' })).toBe(fill(TEMPLATE, { title: 'Other' }));
  });

  it('rejects a page that is not the template', () => {
    expect(buildStandalonePage('<!doctype html><title>Not found</title>', run())).toMatchObject({
      ok: false,
      error: expect.stringContaining('synod-run'),
    });
  });
});
