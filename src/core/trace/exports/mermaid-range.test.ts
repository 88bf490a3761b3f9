// @module-tag slow
import { describe, expect, it } from 'vitest';
import { judgeDiagram } from '../../../addons/diagrams/model/multi-paxos/testing.ts';
import { DEFAULT_FUZZ_OPTIONS, runFuzzSeed } from '../../../addons/verification/model/search/run-seed.ts';
import { formatAddress, makeRandomStream, pickRandom } from '../../../base/index.ts';
import { seedRangesByTier } from '../../../base/tier-testing.ts';
import { drawRunFigure } from '../../print/run-figure.ts';
import { overloadAndCure } from '../../view/load/load-testing.ts';
import { compareStepPositions } from '../../view/board/step.ts';
import type { Frame } from '../../view/frame.ts';
import { findDiagramWarning, selectDiagramRows } from '../../view/row-diagram/selection.ts';
import { exportFlattenedRun } from './exports.ts';
import { exportRange, flattenScenario } from './mermaid-range-testing.ts';
import { escapeMermaid } from './mermaid-text.ts';

const describeFigure = (frame: Frame): string => drawRunFigure(frame, { view: 'space-time', answers: 'all' }).description;

/** Mermaid draws a request as lost if a crash erases it or its acceptor ignores it. The figure shows that it has arrived. */
const RETRACTED = / \((?:lost in the crash|dropped by the acceptor)\)$/;

/** Lists the arrows between two actors, the chosen slots, the elections and the bands. */
const listMermaidEvents = (mermaid: string): string[] =>
  mermaid.split('\n').flatMap((line) => {
    const [, from, arrow, to, name] = /^ {2}(\w+)(->>|-x)(\w+): (?:Heartbeat reply: )?(\w+)/.exec(line) ?? [];
    const fate = arrow === '-x' && !RETRACTED.test(line) ? 'lost' : 'arrived';
    if (from !== to) return `${name!} ${from!} ${to!} ${line.endsWith('(in flight)') ? 'sent' : fate}`;
    const [, band, chosen, leader] =
      /: (.*) \(event \d+ of the run\)$|: \w+ (\d+) (?:chosen|committed): |over (\w+): leads /.exec(line) ?? [];
    return band ?? chosen ?? leader ?? [];
  });

const listFigureEvents = (frame: Frame): string[] =>
  selectDiagramRows(frame).rows.flatMap((row) => {
    if ('text' in row) return escapeMermaid(row.text);
    if (row.kind === 'chosen') return String(row.slot);
    if (row.kind !== 'message') return row.kind === 'elected' ? formatAddress(row.node) : [];
    const { name, from, to, fate } = row.message;
    return `${name} ${formatAddress(from)} ${formatAddress(to)} ${fate}`;
  });

describe.each(['multi-paxos', 'raft'] as const)('a range of %s', (protocol) => {
  for (const { seeds, label, tags } of seedRangesByTier({ slow: 2, soak: 100 }))
    it(`has the same events in the figure and in Mermaid, with ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const run = runFuzzSeed(seed, { ...DEFAULT_FUZZ_OPTIONS, protocol, maxEvents: 500 });
        const random = makeRandomStream(seed, 'range');
        const { frame, mermaid } = exportRange({ ...run, events: Math.min(run.events, 800) }, (steps) => {
          const [first, last] = [pickRandom(random, steps), pickRandom(random, steps)].sort(compareStepPositions);
          return [first!, last!];
        });
        const events = listFigureEvents(frame);
        expect(listMermaidEvents(mermaid), `seed ${seed}`).toEqual(events);
        expect(describeFigure(frame).match(/ (?:arrived|was lost|is in flight)[;.]/g) ?? []).toHaveLength(
          events.filter((event) => / (?:arrived|lost|sent)$/.test(event)).length,
        );
      }
    });

  it('has a band for a checkpoint and for each changed setting', () => {
    const inputs = 'set sync=5ms\nset sync=9ms\nset sync-policy=each\nset sync-policy=group\ncheckpoint n1\nrun 100ms';
    const start = `cluster 3 clients=0 protocol=${protocol}\ntimeout n1\nrun until leader n1\ncommand x=1 to n1\nrun 100ms`;
    const { frame, mermaid } = exportRange(flattenScenario(`${start}\n${inputs}`));
    const bands = /set to 9 ms[^]*Group commit is now off[^]*Group commit is now on[^]*n1 saves a (checkpoint of slot 1|snapshot of )/;
    for (const text of [describeFigure(frame), mermaid]) {
      expect(text).toMatch(bands);
      expect(text).not.toContain('5 ms');
    }
    expect(findDiagramWarning(frame)).toBeNull();
  });
});

it('says that it does not show a heavy load, and keeps the changed settings', () => {
  const { frame, mermaid } = exportRange(flattenScenario(overloadAndCure().replace('run 2s', 'run 500ms')));
  const warning = findDiagramWarning(frame)!;
  expect(warning.isUnderLoad).toBe(true);
  expect(describeFigure(frame)).toContain(warning.text);
  for (const text of [describeFigure(frame), mermaid]) expect(text).toMatch(/180 writes per second[^]*Group commit is now on[^]*crashes/);
  expect(mermaid).toContain('background traffic of the run is not shown');
  expect(mermaid).not.toContain('checkpoint');
});

it('warns if a whole run exceeds Mermaid’s size limit', () => {
  const warningsOf = (scenario: string): string[] =>
    [...exportFlattenedRun(flattenScenario(scenario), 'mermaid')].flatMap(({ warning }) => warning ?? []);
  expect(warningsOf(overloadAndCure())).toEqual([expect.stringMatching(/size limit .* ends after event [\d,]+ of [\d,]+\.$/)]);
  expect(warningsOf('cluster 3\nrun 500ms')).toEqual([]);
});

describe('a range that is read back', () => {
  const failover = (options: string): string => `cluster 5 ${options}
timeout n1
run until leader n1
set sync=4ms
command x=1 to n1
run 100ms
checkpoint n1
drop every Accept
command y=2 to n1
run 30ms
heal
command z=3 to n1
run 30ms
isolate n1
timeout n2
run 150ms
heal
run 200ms`;

  for (const { seeds, label, tags } of seedRangesByTier({ slow: 1, soak: 50 }))
    it(`has the chosen entries of its figure, whatever its bands say, with ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const random = makeRandomStream(seed, 'range');
        const run = flattenScenario(failover(`clients=0 pre-vote=no seed=${seed}`));
        for (const { frame, mermaid } of [exportRange(run), exportRange(run, (steps) => [steps[0]!, pickRandom(random, steps.slice(5))])]) {
          const { verdict, reason, chosen } = judgeDiagram(mermaid);
          expect(verdict, `${reason}\n${mermaid}`).toBe('yes');
          const drawn = selectDiagramRows(frame).rows.flatMap((row) => (row.kind === 'chosen' ? `slot ${row.slot!} (${row.value})` : []));
          expect(chosen, mermaid).toEqual(expect.arrayContaining(drawn));
          expect(chosen).toEqual(judgeDiagram(mermaid.replaceAll(/.*\(event \d+ of the run\)\n/g, '')).chosen);
        }
      }
    });

  for (const { seeds, label, tags } of seedRangesByTier({ slow: 1, soak: 50 }))
    it(`is possible without its background traffic, with ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const { mermaid } = exportRange(flattenScenario(failover(`clients=3 pre-vote=no seed=${seed}`)));
        const { verdict, reason } = judgeDiagram(mermaid);
        expect(verdict, `${reason}\n${mermaid}`).toBe('yes');
      }
    });

  it.each(['lost-accept', 'five-reads', 'by-hand'])('has what the reader needs to accept the scenario %s', (id) => {
    const run = flattenScenario(id);
    const { mermaid } = exportRange({ ...run, events: Math.min(run.events, 600) });
    expect(judgeDiagram(mermaid), mermaid).toMatchObject({ verdict: 'yes' });
  });

  it('writes a value with quotes in the same way in every message', () => {
    const lost = 'command k="q" to n1\nrun until chosen 1 in fact\ncrash n1\ntimeout n2\nrun 200ms';
    const { mermaid } = exportRange(flattenScenario(`cluster 3 exact\ntimeout n1\nrun until leader n1\n${lost}`));
    for (const name of ['Request', 'Accept 1', 'chosen', 'Promise', 'Accept 2']) expect(mermaid).toMatch(new RegExp(`${name}.* k=`));
    expect(new Set(mermaid.match(/k=\S+/g))).toEqual(new Set(['k="q"']));
  });
});
