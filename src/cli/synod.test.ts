// Each command's exit code, output and files. Commands run in the test's process, except in the last suite.
import { lstatSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { EXPORT_FORMATS } from '../core/trace/exports/exports.ts';
import { EXIT_CODES } from './commands.ts';
import { runCli, runNode, setUpCliFixture, setUpTempFolder } from './testing.ts';

const { at, folder } = setUpTempFolder();

describe('npm run synod', () => {
  beforeAll(async () => {
    expect(await runCli(['run', 'world:leader-dies', '--until', '2s', '--out', at('a.synod')])).toMatchObject({ code: 0, out: '' });
  });

  it('runs a built-in scenario and verifies its trace', async () => {
    expect(await runCli(['verify', at('a.synod')])).toMatchObject({ code: 0, out: expect.stringContaining('equal, 1 branch') });
    expect(readFileSync(at('a.synod'), 'utf8')).toMatch(/^\{[^\n]*"scripted":[1-9]/); // `scripted` counts the scenario's inputs, which undo must keep.
    const other = await runCli(['run', 'world:calm', '--seed', '9']);
    expect([other.code, other.out]).toEqual([0, expect.stringContaining('"seed":9')]);
    expect((await runCli(['verify', '-'], other.out)).code).toBe(0);
    expect(readdirSync(folder)).toEqual(['a.synod']); // No temporary file remains.
  });

  it('reports a digest mismatch, and continues after an invalid trace', async () => {
    const text = readFileSync(at('a.synod'), 'utf8');
    writeFileSync(at('b.synod'), text.replace(/("digest":")[0-9a-f]{14}("\}\n\{"type":"end")/, '$100000000000000$2'));
    expect(await runCli(['verify', at('b.synod')])).toMatchObject({ code: 1, out: expect.stringContaining('differs at event') });
    writeFileSync(at('c.synod'), text.slice(0, text.length / 2));
    const both = await runCli(['verify', at('c.synod'), at('a.synod')]);
    expect(both.code).toBe(3);
    expect(both.out).toContain('equal');
  });

  it('exports event logs that the checker accepts, and rejects those of a broken world', { tags: ['slow'] }, async () => {
    expect((await runCli(['export', at('a.synod'), '--format', 'events', '--out', at('a.jsonl')])).code).toBe(0);
    expect(await runCli(['check', at('a.jsonl')])).toMatchObject({ code: 0, out: expect.stringContaining('every rule holds') });
    expect(await runCli(['run', 'world:phantom', '--until', '1s', '--out', at('broken.synod')])).toMatchObject({
      code: 1,
      err: expect.stringContaining('I9'),
    });
    const broken = await runCli(['export', at('broken.synod'), '--format', 'events']);
    expect(await runCli(['check', '-'], broken.out)).toMatchObject({ code: 1, out: expect.stringContaining('answered-early') });
    for (const { id } of EXPORT_FORMATS) {
      const { code, out } = await runCli(['export', at('a.synod'), '--format', id, '--out', '-']);
      expect([id, code, out.length > 500]).toEqual([id, 0, true]);
    }
  });

  it('draws the requested event, and rejects one past the end', { tags: ['slow'] }, async () => {
    const picture = await runCli(['export', at('a.synod'), '--format', 'svg', '--event', '120']);
    expect([picture.code, picture.out]).toEqual([0, expect.stringMatching(/^<svg [\s\S]*120 events[\s\S]*<\/svg>\n$/)]);
    const beyond = await runCli(['export', at('a.synod'), '--format', 'svg', '--event', '99999']);
    expect(beyond).toMatchObject({ code: 3, out: '', err: expect.stringMatching(/--event is 99999; expected at most \d+/) });
  });

  it('shows a summary, and every event', async () => {
    const summary = await runCli(['show', at('a.synod')]);
    expect([summary.code, summary.out]).toEqual([0, expect.stringContaining('The leader dies with three slots open')]);
    expect((await runCli(['show', at('a.synod'), '--events'])).out.length).toBeGreaterThan(2 * summary.out.length);
  });

  it('opens traces of every format version', { tags: ['slow'] }, async () => {
    const fixtures = readdirSync('src/core/trace/testdata').flatMap((f) => (f.endsWith('.synod') ? [`src/core/trace/testdata/${f}`] : []));
    expect(fixtures.length).toBeGreaterThan(0);
    for (const f of fixtures) {
      expect([f, await runCli(['show', f])]).toEqual([f, expect.objectContaining({ code: 0, err: '' })]);
      expect([f, (await runCli(['export', f, '--format', 'csv'])).code]).toEqual([f, 0]);
    }
  });

  it('shows and exports a branch by its name', { tags: ['slow'] }, async () => {
    const trunk = await runCli(['show', 'src/core/trace/testdata/version-8.synod', '--branch', 'first']);
    const fork = await runCli(['show', 'src/core/trace/testdata/version-8.synod', '--branch', '1']);
    expect(trunk).toMatchObject({ code: 0, out: expect.stringContaining('300 events, 1 input\n') });
    expect(trunk.out).toMatch(
      /^A run\nby Ada\n[\s\S]*Read this first\.[\s\S]*branch first: .*current[\s\S]*bookmark after event 120: n1 leads/,
    );
    expect(fork).toMatchObject({ code: 3, err: expect.stringContaining('The run stops') });
    expect(await runCli(['export', at('a.synod'), '--branch', 'none', '--format', 'csv'])).toMatchObject({
      code: 3,
      err: expect.stringContaining('has no branch none; expected one of 0 “main”'),
    });
  });

  it('accepts scenarios as JSON or text, and converts between them', async () => {
    expect((await runCli(['scenario', 'world:leader-dies', '--json', '--out', at('dies.json')])).code).toBe(0);
    const fromJson = await runCli(['run', at('dies.json'), '--until', '2s']);
    expect(fromJson).toMatchObject({ code: 0, out: readFileSync(at('a.synod'), 'utf8') });
    const text = await runCli(['scenario', at('dies.json')]);
    expect(text.out).toContain('cluster n1 n2 n3 n4 n5');
    expect((await runCli(['scenario', '-', '--json'], text.out)).out).toBe(readFileSync(at('dies.json'), 'utf8'));
    expect(await runCli(['run', '-'], '{"format":"synod-scenario","version":1,"steps":[{"step":1},{"expect":"unicorn"}]}')).toMatchObject({
      code: 3,
      err: expect.stringMatching(/^-: Step 2: found “unicorn”/),
    });
  });

  it("prints only the output of a scenario's show and trace lines", async () => {
    const text = 'cluster 3 exact election=lazy\ntimeout n1\nrun until leader n1\ncommand v=x to n1\nrun until chosen 1\nshow log\n';
    const log = /^slot +in fact +n1 +n2 +n3\n1 +v=x +v=x applied/m;
    const run = await runCli(['run', '-'], text);
    expect([run.code, run.err, run.out]).toEqual([0, expect.stringMatching(log), expect.stringMatching(/^\{"format"/)]);
    expect(run.err.split('\n')).toHaveLength(4);
    expect((await runCli(['show', '-'], text)).out).toMatch(log);
    expect((await runCli(['run', '-'], `trace protocol\n${text}`)).err).toMatch(/^0\.000 n1 starts an election with 1\.n1/m);
    expect(await runCli(['run', '-'], `${text}expect crashed n1\n`)).toMatchObject({ code: 3, err: expect.stringMatching(log) });
  });

  it("accepts other programs' encodings and line endings, and rejects empty input and folders", async () => {
    const text = 'title Mine\ncluster 3 seed=7\nadd-node\nrun until leader\n';
    const { out } = await runCli(['run', '-'], text);
    writeFileSync(at('word.txt'), text.replace('title', 'Title').replace('add-node', 'Add\u2011node').replaceAll('\n', '\v'));
    writeFileSync(at('notepad.txt'), `\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
    for (const name of ['word.txt', 'notepad.txt']) expect(await runCli(['run', at(name)])).toMatchObject({ code: 0, out });
    writeFileSync(at('trace.synod'), `\ufeff${out.replaceAll('\n', '\r\n')}\r\n\r\n`, 'utf16le');
    expect(await runCli(['verify', at('trace.synod')])).toMatchObject({ code: 0, out: expect.stringContaining('equal, 1 branch') });
    const [header, ...lines] = out.split('\n');
    const sorted = Object.fromEntries(Object.entries(JSON.parse(header!) as object).sort(([a], [b]) => (a < b ? -1 : 1)));
    expect(await runCli(['verify', '-'], [JSON.stringify(sorted), ...lines].join('\n'))).toMatchObject({ code: 0 });
    expect(await runCli(['run', '-'], '\n')).toMatchObject({ code: 3, err: 'Standard input is empty; expected a text.\n' });
    expect(await runCli(['show', folder])).toMatchObject({ code: 3, err: expect.stringContaining('is a folder; expected a file') });
  });

  it('validates lessons and reports the line of each error', async () => {
    const lesson = `# One vote\n\n## A vote\n\n\`\`\`\ncluster 3 exact\ntimeout n1\nrun until leader n1\n\`\`\`\n\nn1 leads.\n`;
    writeFileSync(at('good.md'), `\ufeff${lesson.replaceAll('\n', '\r\n')}`, 'utf16le');
    writeFileSync(at('bad.md'), lesson.replace('run until leader n1', 'run until leader n3 within 1s'));
    const { code, out } = await runCli(['lesson', at('good.md'), at('bad.md')]);
    expect([code, ...out.trimEnd().split('\n')]).toEqual([
      1,
      expect.stringMatching(/good\.md: “One vote”, no errors\. Steps: 1, questions: 0/),
      expect.stringMatching(/bad\.md:8: “leader n3” did not come within 1s/),
    ]);
    expect((await runCli(['lesson', at('good.md')])).code).toBe(0);
  });

  it('documents every exit code and export format', () => {
    const documented = readFileSync('docs/reference/cli.md', 'utf8');
    for (const code of Object.values(EXIT_CODES)) expect(documented).toContain(`| ${code} |`);
    for (const { id } of EXPORT_FORMATS) expect(documented).toContain(`\`${id}\``);
  });

  it('exits with 2 on a usage error', async () => {
    for (const args of [
      ['fly'],
      ['run'],
      ['run', 'world:calm', '--until', 'soon'],
      ['run', 'world:calm', '--seed'],
      ['export', 'x'],
      ['export', 'x', '--format', 'docx'],
      ['export', 'x', '--format', 'html', '--branch', '1'],
      ['show', 'x', '--seed', '1'],
      ['verify', '-', '-'],
    ]) {
      const { code, out, err } = await runCli(args);
      expect([args, code, out]).toEqual([args, 2, '']);
      expect(err).toMatch(/\.\nFor usage, run .*--help\.\n$/);
    }
  });

  it('exits with 3 on a read or write error, and leaves no files behind', async () => {
    const before = readdirSync(folder);
    for (const args of [
      ['run', 'world:none'],
      ['show', at('none')],
      ['show', folder],
      ['run', 'world:calm', '--out', at('no/where')],
      ['run', 'world:calm', '--out', folder],
    ])
      expect([args, (await runCli(args)).code]).toEqual([args, 3]);
    expect(readdirSync(folder)).toEqual(before);
  });

  it('writes through a symbolic link and to a device without replacing them', async () => {
    writeFileSync(at('real'), 'old');
    symlinkSync(at('real'), at('link'));
    expect((await runCli(['run', 'world:calm', '--out', at('link')])).code).toBe(0);
    expect([lstatSync(at('link')).isSymbolicLink(), readFileSync(at('real'), 'utf8').startsWith('{"format"')]).toEqual([true, true]);
    expect((await runCli(['run', 'world:calm', '--out', '/dev/null'])).code).toBe(0);
    expect(lstatSync('/dev/null').isCharacterDevice()).toBe(true);
  });
});

describe('as a process', () => {
  const { synod } = setUpCliFixture();

  it('reads standard input and writes standard output', { tags: ['slow'] }, () => {
    const { out: text } = synod(['run', 'world:leader-dies']);
    expect(synod(['show', '-'], text)).toMatchObject({ code: 0, out: expect.stringContaining('The leader dies') });
    const run = synod(['run', '-', '--out', '-'], 'title From a pipe\ncluster 3\nrun 300ms\n');
    expect(run).toMatchObject({ code: 0, out: expect.stringContaining('"title":"From a pipe"') });
    const lines = synod(['export', '-', '--format', 'events'], run.out);
    expect(synod(['check', '-'], lines.out)).toMatchObject({ code: 0, out: expect.stringContaining('every rule holds') });
  });

  it('accepts --seed=8 and -o, and exits with the command’s code', { tags: ['slow'] }, () => {
    expect(synod(['run', 'world:calm', '--seed=8', '-o', at('short.synod')])).toMatchObject({ code: 0, out: '' });
    expect(readFileSync(at('short.synod'), 'utf8')).toContain('"seed":8');
    expect(synod(['fly']).code).toBe(2);
  });

  it("works through the npm script's entry point", { tags: ['soak'] }, () => {
    const { code, out } = runNode(['tools/synod.ts', 'show', 'world:calm']);
    expect([code, out]).toEqual([0, expect.stringContaining('nodes, seed')]);
  });
});
