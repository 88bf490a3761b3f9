// Varies the records and runs of the backup that release 0.6.0 wrote.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readSiteRuns } from '../../../runtime/storage/read-site-runs.ts';
import { loadOldRuns } from '../../../runtime/engines/load-old-runs.ts';
import type { Copy } from '../copy.ts';
import { fingerprintOf, listWork } from '../work.ts';
import { convertRuns } from './convert-runs.ts';
import type { ReleasedRun } from './former-ids.ts';

const SITE = '/#ds-2027/';
const backup = JSON.parse(readFileSync('src/features/runs/state/testdata/backup-0.6.0.json', 'utf8')) as {
  readonly items: readonly { readonly data: [string, unknown] }[];
  readonly runs: readonly { readonly data: unknown }[];
};
await loadOldRuns();
const RUNS = (await readSiteRuns({ site: SITE, records: backup.runs.map(({ data }) => data) })).runs;

class Site {
  site = SITE;
  readonly items = new Map(backup.items.map(({ data }) => data));
  readonly runs = new Map<string, ReleasedRun>(RUNS);

  change(id: string, fields: Partial<ReleasedRun>): this {
    this.runs.set(id, { ...this.runs.get(id)!, ...fields });
    return this;
  }

  without(pattern: RegExp): this {
    for (const key of this.items.keys()) if (pattern.test(key)) this.items.delete(key);
    return this;
  }

  copy(id: string): Copy | undefined {
    return convertRuns(this).get(`copy/${id}`);
  }

  work(id: string): readonly string[] {
    const { start, answers } = this.copy(id)!;
    return listWork(fingerprintOf(this.runs.get(id)!), start.work, answers);
  }
}

const idOf = (title: string, notes?: string): string =>
  [...RUNS].find(([, run]) => run.title === title && (notes ?? run.notes) === run.notes)![0];
const [FILE, FIRST_PART, PART] = ['Sent as a file', 'Sent in parts 1', 'Sent in parts 2'].map((title) => idOf(title)) as [
  string,
  string,
  string,
];

describe('a copy whose received trace is unknown', () => {
  it.each([
    ['nothing', {}, false],
    ['the notation that Synod has written', { notation: 'names=S1' }, false],
    ['a note', { notes: 'Mine' }, true],
  ])('is compared with the checksum of its file: %s', (_, fields, hasWork) => {
    const site = new Site().change(PART, fields);
    expect(site.work(PART).length > 0).toBe(hasWork);
    expect(site.copy(PART)!.start.trace === '').toBe(hasWork);
  });

  it('has work if the user has renamed a run with selected steps', () => {
    expect(new Site().change(FIRST_PART, { title: 'Mine' }).work(FIRST_PART)).toEqual(['title', 'answers']);
  });
});

describe('a received lecture', () => {
  const [key, lecture] = [...new Site().items].find(([, item]) => (item as { title?: string }).title === 'Sent in parts')!;

  it.each([
    ['unchanged', {}, [FIRST_PART, PART]],
    ['with a part of the user', { parts: [FIRST_PART, idOf('Lecture 5'), PART] }, [FIRST_PART, PART]],
    ['renamed', { title: 'Mine' }, []],
    ['without one of its parts', { parts: [PART] }, []],
  ])('starts with the parts that its checksum confirms: %s', (_, fields, parts) => {
    const site = new Site();
    site.items.set(key, { ...(lecture as object), ...fields });
    expect(site.copy(key.replace('lecture/', ''))!.start.parts).toEqual(parts);
  });
});

describe('an attempt without a record', () => {
  const [worked, untouched] = [idOf('Sent with variants', 'The answer of Ada.'), idOf('Sent with variants', '')];

  it('has an unknown version, and an untouched one does not hide it', () => {
    const site = new Site().without(/^(source|mark)\//);
    expect(site.copy(worked)).toMatchObject({ purpose: 'received', document: { kind: 'assignment', checksum: '' } });
    expect(site.copy(untouched)!.purpose).toBe('own');
    for (const [id, { title, notes }] of RUNS) if (title === 'Sent with variants' && notes !== '') site.runs.delete(id);
    expect(site.copy(untouched)!.purpose).toBe('received');
  });

  it('may be a submission in a grader’s browser', () => {
    expect(new Site().without(/^source\//).copy(worked)).toBeUndefined();
  });

  it('differs from a preview, and from an untouched attempt that the student has started', () => {
    const site = new Site().without(/^(source|mark)\//);
    site.items.set(`source/${worked}`, { site: SITE }).set(`source/${untouched}`, { site: SITE, isAttempt: true });
    expect([site.copy(worked), site.copy(untouched)!.purpose]).toEqual([undefined, 'received']);
  });
});

describe('answers under a former ID', () => {
  const movedId = (id: string): string => `synod %2Fb%2F 2027-06-01T000000000 ${id.slice(-16)}`;

  /** As release 0.6.0 left a backup that it had restored at another path. */
  function restoreElsewhere(): Site {
    const site = Object.assign(new Site(), { site: '/b/' });
    site.runs.clear();
    for (const [id, run] of RUNS) site.runs.set(movedId(id), run);
    return site;
  }

  it('return to the run that was restored at another path', () => {
    const [moved, original] = [restoreElsewhere(), new Site()];
    for (const id of [FILE, FIRST_PART, PART, idOf('Sent as a link')])
      expect(moved.copy(movedId(id))).toEqual({ ...original.copy(id), site: '/b/' });
    expect(moved.copy(movedId(idOf('Lecture 5')))).toBeUndefined();
    expect(moved.copy(movedId(idOf('Published in parts 1')))).toMatchObject({ answers: expect.anything() as unknown });
    expect(moved.copy(movedId(idOf('Published in parts 1')))!.item).toBeUndefined();
  });

  it('do not go to the next run if their own was not restored', () => {
    const site = restoreElsewhere();
    site.runs.delete(movedId(FILE));
    const answers = [...convertRuns(site).values()].flatMap((copy) => Object.keys(copy.answers));
    expect(answers.join()).not.toContain('Sent as a file');
  });

  it('are not hidden by the untouched copy that the file has made since', () => {
    const [site, later] = [restoreElsewhere(), 'synod %2Fb%2F 2027-07-01T000000000 0000000000000001'];
    site.runs.set(later, { ...RUNS.get(FILE)!, notes: '', begun: '2027-07-01T00:00:00.100Z' });
    site.items.set(`source/${later}`, { ...(site.items.get(`source/${FILE}`) as object), site: '/b/' });
    expect([site.copy(movedId(FILE))!.purpose, site.copy(later)!.purpose]).toEqual(['received', 'own']);
  });

  it('follow a read-only run to its continuation', () => {
    const [site, continued] = [new Site(), `${FILE.slice(0, -16)}0000000000000001`];
    site.runs.set(continued, { ...RUNS.get(FILE)!, title: 'Sent as a file (continued)' });
    site.items.set(`source/${continued}`, site.items.get(`source/${FILE}`)).set(`source/${FILE}`, { site: SITE });
    const { answers } = new Site().copy(FILE)!;
    expect([site.copy(continued), site.copy(FILE)]).toMatchObject([
      { purpose: 'received', answers },
      { purpose: 'earlier', answers },
    ]);
  });
});

it('keeps the stamp of a run that the user has shared before its conversion', () => {
  const site = new Site();
  const shared = { stamp: { id: 'a', editor: 'b', revision: 1 }, content: 'c' };
  const converted = site.copy(FILE)!;
  site.items.set(`copy/${FILE}`, { site: SITE, purpose: 'own', replaced: [], start: { work: {}, trace: '' }, answers: {}, shared });
  expect(site.copy(FILE)).toEqual({ ...converted, shared });
});
