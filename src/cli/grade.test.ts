import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { BUILT_IN_SCENARIOS } from '../core/scenario/built-in-scenarios.ts';
import { HostTestPage } from '../runtime/host/testing.ts';
import { runCli, setUpTempFolder } from './testing.ts';

const { at } = setUpTempFolder();

interface GradeOutput {
  readonly challenge: string;
  readonly grades: readonly {
    readonly trace: string;
    readonly author: string;
    readonly verdict: string;
    readonly why: string;
    readonly goals: readonly { readonly at: number | null }[];
  }[];
}

const parseLastLine = (out: string): GradeOutput => JSON.parse(out.trimEnd().split('\n').at(-1)!) as GradeOutput;

describe('grade', () => {
  beforeAll(async () => {
    writeFileSync(
      at('challenge'),
      'title Close the gap\nfrom world:leader-dies\n# somebody must fill it\ngoal no-op 8\ngoal applied 9 everywhere\nby 2s\n',
    );
    expect((await runCli(['run', 'world:leader-dies', '--until', '2s', '--out', at('full')])).code).toBe(0);
  });

  it('grades twenty traces, with a row, a verdict and a reason for each, and prints JSON', { tags: ['slow'] }, async () => {
    expect((await runCli(['run', 'world:leader-dies', '--out', at('early')])).code).toBe(0);
    expect((await runCli(['run', 'world:calm', '--out', at('other')])).code).toBe(0);
    writeFileSync(at('text'), 'Here is my homework.\n');
    writeFileSync(at('empty'), '');
    const kinds = ['full', 'early', 'other', 'text', 'empty'] as const;
    const expected = { full: 'passed', early: 'failed', other: 'refused', text: 'refused', empty: 'refused' };
    const traces = Array.from({ length: 19 }, (_, i) => kinds[i % kinds.length]!).map((kind, i) => {
      copyFileSync(at(kind), at(`${i}.${kind}`));
      return { name: at(`${i}.${kind}`), verdict: expected[kind] as string };
    });
    traces.push({ name: at('none'), verdict: 'refused' });
    const graded = await runCli(['grade', at('challenge'), ...traces.map((t) => t.name)]);
    const { grades } = parseLastLine(graded.out);
    expect(graded).toMatchObject({ code: 1, err: '' });
    expect(grades.map((g) => ({ name: g.trace, verdict: g.verdict }))).toEqual(traces);
    const [title, header, ...rows] = graded.out.trimEnd().split('\n').slice(0, -1);
    expect([title, rows.length]).toEqual(['Close the gap', 20]);
    expect(header).toMatch(/^trace +verdict +acts +ms +points +why$/);
    for (const g of grades) {
      expect(g.why).toMatch(/\.$/);
      expect(g.goals.every((goal) => goal.at !== null)).toBe(g.verdict === 'passed');
      expect(rows.some((r) => r.startsWith(g.trace) && r.includes(g.verdict) && r.endsWith(g.why))).toBe(true);
    }
  });

  it('prints conditions in the assignment’s notation, and keeps the default one in JSON', async () => {
    const goals = 'goal voted 2 2.5 cmp on S5\ngoal chosen 1 del n2';
    writeFileSync(at('course'), `notation names=S1 ballots=2.5 values=plain\nfrom world:leader-dies\n${goals}\n`);
    const { out } = await runCli(['grade', at('course'), 'world:leader-dies']);
    expect(out).toContain('Not reached: voted 2 2.5 cmp on S5; chosen 1 del n2 in fact.');
    expect(parseLastLine(out).grades[0]!.why).toContain('voted 2 2.n5 v=cmp on n5');
  });

  it('shows the author, and rejects a trace whose digests do not match the replay', { tags: ['slow'] }, async () => {
    const text = readFileSync(at('full'), 'utf8');
    writeFileSync(at('ada'), text.replace('"author":""', '"author":"Ada L."'));
    writeFileSync(at('changed'), text.replace(/("event":500,"digest":")[0-9a-f]{14}/, '$100000000000000'));
    writeFileSync(at('far'), 'from world:leader-dies\ngoal applied 500\n');
    const graded = await runCli(['grade', at('far'), at('ada'), at('changed')]);
    const { grades } = parseLastLine(graded.out);
    expect(grades.map((g) => [g.verdict, g.author, g.why])).toEqual([
      ['failed', 'Ada L.', 'Not reached: applied 500.'],
      ['refused', '', 'The digest after event 500 differs, so the file does not match its replay.'],
    ]);
    expect(graded.out).toMatch(/^trace +author +verdict +acts +ms +points +why$/m);
    expect(await runCli(['show', at('changed')])).toMatchObject({
      code: 1,
      out: expect.stringContaining('The digest after event 500 differs from the file'),
    });
    expect((await runCli(['show', at('ada')])).out).toContain('\nby Ada L.\n');
  });

  it('rejects a trace with no digests, or with an edited digest after the goal', async () => {
    writeFileSync(at('soon'), 'from world:leader-dies\ngoal crashed n1 or crashed n5\n');
    const lines = readFileSync(at('full'), 'utf8').replace('"author":""', '"author":"Ada L."').trimEnd().split('\n');
    const without = lines.filter((l) => !l.includes('"type":"digest"'));
    const end = without.pop()!.replace(/"lines":\d+/, `"lines":${without.length}`);
    writeFileSync(at('bare'), `${[...without, end].join('\n')}\n`);
    const changed = lines.map((l) => l.replace(/("event":500,"digest":")[0-9a-f]{14}/, '$100000000000000'));
    writeFileSync(at('later'), `${changed.join('\n')}\n`);
    const { grades } = parseLastLine((await runCli(['grade', at('soon'), at('full'), at('bare'), at('later')])).out);
    expect(grades).toMatchObject([
      { verdict: 'passed' },
      { verdict: 'refused', author: 'Ada L.', why: expect.stringMatching(/^The file has no digest after event 0/) },
      { verdict: 'refused', why: expect.stringMatching(/^The file does not match its replay: .* differs at event 500/) },
    ]);
  });

  it('grades a run that a student opened, changed and saved in the app', async () => {
    const world = BUILT_IN_SCENARIOS.find((w) => w.id === 'leader-dies')!;
    const page = await HostTestPage.open();
    await page.request('open-scenario', { title: world.title, scenario: world.text });
    await page.request('run-until', { condition: 'no-op 8', speed: null });
    await page.request('input', { input: { kind: 'restart', node: 5 } });
    await page.request('run-until', { condition: 'applied 9 everywhere', speed: null });
    const { text } = await page.request('save');
    writeFileSync(at('student'), text);
    writeFileSync(at('restart'), 'from world:leader-dies\ngoal no-op 8\ngoal up n5 and applied 9 everywhere\n');
    const graded = await runCli(['grade', at('restart'), at('student'), at('full')]);
    expect(parseLastLine(graded.out).grades).toMatchObject([
      { verdict: 'passed', acts: 1 },
      { verdict: 'failed', acts: 0, why: 'Not reached: up n5 and applied 9 everywhere.' },
    ]);
    expect(await runCli(['verify', at('student')])).toMatchObject({ code: 0, out: expect.stringContaining('equal, 1 branch') });
  });

  it('strips terminal escape sequences from untrusted text', async () => {
    writeFileSync(at('esc'), 'title \u001b[31mred\ncluster 3\nrun 100ms\n');
    const shown = await runCli(['show', at('esc')]);
    expect([shown.code, shown.out.includes('\u001b')]).toEqual([0, false]);
    const refused = await runCli(['run', '-'], 'cluster 3\n\u001b[31mfly\n');
    expect([refused.code, refused.err.includes('fly'), refused.err.includes('\u001b')]).toEqual([3, true, false]);
  });

  it('exits with 0 if all pass, and prints only JSON with --json', async () => {
    const graded = await runCli(['grade', at('challenge'), at('full'), '--json']);
    expect([graded.code, graded.out.trimEnd().split('\n').length]).toEqual([0, 1]);
    expect(parseLastLine(graded.out)).toMatchObject({ challenge: 'Close the gap', grades: [{ verdict: 'passed' }] });
  });

  it('exits with 4 and gives no points if a run must be marked by hand', { tags: ['slow'] }, async () => {
    writeFileSync(at('old'), 'engine 3\ncluster 3\nrun until leader\n');
    const { code, out } = await runCli(['grade', at('challenge'), at('full'), at('old')]);
    expect([code, out]).toEqual([4, expect.stringMatching(/old +manual +0 +– +– .*Mark by hand\. The run is from engine 3/)]);
    expect(parseLastLine(out).grades[1]).toMatchObject({ verdict: 'manual', goals: [], goalPoints: null, points: null, feedback: '' });
    expect((await runCli(['grade', at('challenge'), at('old'), at('none')])).code).toBe(1);
  });

  it('rejects an invalid challenge and reports the line', async () => {
    for (const [text, why] of [
      ['title x\nfrom world:calm\n', /has no goal line/],
      ['from world:calm\ngoal unicorn\n', /line 2: .*unicorn/],
      ['goal applied 3\n', /has no from line/],
      ['from world:none\ngoal leader\n', /not a built-in scenario/],
      ['points 7\n', /line 1: found points 7/],
    ] as const) {
      const { code, err } = await runCli(['grade', '-', at('full')], text);
      expect([code, err]).toEqual([3, expect.stringMatching(why)]);
    }
  });
});
