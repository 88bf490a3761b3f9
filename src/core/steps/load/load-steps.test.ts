// @module-tag slow
import '../../../protocols/register/all.ts';
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import type { Step } from '../../view/board/step.ts';
import { BlockScan } from '../block-scan.ts';
import { FOUR_PHASES, steadyLoad } from './load-testing.ts';
import { scanQuietBlock } from './quiet-block.ts';
import { BLOCK_EVENTS } from '../step-detector.ts';
import { StepIndex, type StepSource } from '../step-index.ts';
import { openSteppedScenario } from '../testing.ts';

function listSteps(scenario: string, seconds: number): Step[] {
  const steps: Step[] = [];
  for (const step of openSteppedScenario(scenario).index.between(0, Infinity, 'all')) {
    if (step.at > seconds * 1_000_000) break;
    if (step.foldedInto === undefined) steps.push(step);
  }
  return steps;
}

const statesOf = (steps: readonly Step[]): string[] =>
  steps.flatMap(({ claims }) => claims.flatMap((claim) => (claim.kind === 'load' ? [claim.report.state] : [])));

eachByTier(describe, { slow: 1 }, ['multi-paxos', 'raft'])('the steps of %s under load', (protocol) => {
  it('give each phase one to three steps about load, and the failover its own', () => {
    const steps = listSteps(FOUR_PHASES.replace('cluster 3', `cluster 3 protocol=${protocol}`), 10);
    const phases = [0, 2, 4, 6].map((start) => steps.filter(({ at }) => at >= start * 1e6 && (start === 6 || at < (start + 2) * 1e6)));
    expect(phases.map(statesOf)).toEqual([
      ['keeping-up'],
      ['overloaded'],
      ['draining', 'keeping-up'],
      ['unavailable', 'draining', 'keeping-up'],
    ]);
    expect(phases[1]!.map(({ kind }) => kind)).toEqual(['input', 'load']);
    expect(phases[1]![1]!.headline).toBe('The queue grows: the disks are the limit.');
    expect(phases[1]![1]!.sentences.join(' ')).toMatch(
      /^From 2\.25 to 3 s, the clients offer \d+ writes per second and 12\d complete, with a median latency of \d+ ms\. Each record/,
    );
    expect(phases[1]![1]!.sentencesBesideChart).toEqual(
      ['The clients offer 180 writes per second.', 'Each record needs its own fsync of about 8 ms, which allows 125 per second.'].map(
        (text) => expect.stringMatching(text.replaceAll(' ', '\\s')) as string,
      ),
    );
    expect(phases[3]!.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['crash', 'election-request', 'elected']));
    expect(steps.filter(({ kind }) => kind === 'resend' || kind === 'routine')).toEqual([]);
  });

  it('follow the user’s write through an overload, and none of the others', () => {
    const scenario = `${steadyLoad(`protocol=${protocol} sync=20ms sync-policy=each client-timeout=5s`)}\nrun 4s\ncommand q=1 to n1`;
    const steps = listSteps(scenario, 7).filter(({ at, kind }) => at >= 4e6 && kind !== 'load');
    expect(steps.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['request', 'propose', 'answered']));
    for (const { headline } of steps) expect(headline).toMatch(/q=1|you/);
  });
});

eachByTier(it, { slow: 1 }, [
  '',
  'sync=40ms sync-policy=each client-timeout=60s',
  'sync=40ms sync-policy=each',
  'protocol=raft',
  'protocol=raft sync=40ms sync-policy=each',
  'sync-policy=each sync=12ms',
])('a steady minute has one step (%s)', (options) => {
  expect(listSteps(steadyLoad(options), 65).filter(({ at }) => at > 5e6)).toEqual([]);
});

const OPEN_LOOP = 'load=open clients=3 reads=0% window=64 alpha=64 client-timeout=5s';

// Each cluster is within a tenth of its capacity, where its queue comes and goes.
eachByTier(it, { slow: 1 }, [
  ['keeping-up', `${OPEN_LOOP} rate=32 sync=11ms sync-policy=each batch=2`],
  ['keeping-up', `${OPEN_LOOP} rate=13 sync=25ms sync-policy=each`],
  ['keeping-up', `${OPEN_LOOP} rate=40 sync=8ms sync-policy=each`],
  ['overloaded', `${OPEN_LOOP} rate=43 sync=8ms sync-policy=each`],
  ['keeping-up', `${OPEN_LOOP} rate=44 protocol=raft send=1ms receive=1ms`],
  ['overloaded', `${OPEN_LOOP} rate=48 protocol=raft send=1ms receive=1ms`],
  ['keeping-up', 'load=open clients=3 rate=32 window=2 alpha=2'],
  ['keeping-up', 'clients=6 think=0 window=64 alpha=64 send=1ms receive=1ms'],
  ['overloaded', 'clients=7 think=0 window=64 alpha=64 send=1ms receive=1ms'],
] as const)('a steady minute near capacity has the one step “%s” (%s)', (state, options) => {
  expect(statesOf(listSteps(`cluster 3 seed=3 ${options}\ntimeout n1`, 60))).toEqual([state]);
});

describe('in a steady load', () => {
  it('Next stops at a reminder a bounded distance away', () => {
    const { index } = openSteppedScenario(steadyLoad());
    const [next] = index.after({ event: 3_000, index: 0 }, 1);
    expect(next!.headline).toMatch(/^After .*, the cluster still keeps up\.$/);
    expect(next!.sentences).toEqual([]);
    expect(next!.event).toBeLessThanOrEqual(3_000 + 9 * BLOCK_EVENTS);
  });

  it('a search for several steps ends too', () => {
    const steps = openSteppedScenario(steadyLoad()).index.after({ event: 1_000, index: 0 }, 2);
    expect(steps.map(({ kind }) => kind)).toEqual(['load-unchanged', 'load-unchanged']);
  });

  it('Back finds the last change without scanning the blocks in between', () => {
    const { source } = openSteppedScenario(steadyLoad());
    const requested: number[] = [];
    const watched: StepSource = { journal: source.journal, momentAt: (event) => (requested.push(event), source.momentAt(event)) };
    expect(statesOf(new StepIndex(watched).upTo({ event: 20 * BLOCK_EVENTS + 5, index: 0 }, 1))).toEqual(['keeping-up']);
    expect(requested.filter((event) => event > 2 * BLOCK_EVENTS && event < 19 * BLOCK_EVENTS)).toEqual([]);
  });
});

it('a quiet block has the steps that the detector finds', () => {
  const { source } = openSteppedScenario(FOUR_PHASES);
  const quiet = [1, 3, 6, 7, 8].flatMap((n) => {
    const block = scanQuietBlock(source.momentAt(n * BLOCK_EVENTS), source.journal);
    return block === null ? [] : [[block.steps, new BlockScan(source, n).finish(undefined).steps] as const];
  });
  expect(new Set(quiet.flatMap(([steps]) => steps.map(({ kind }) => kind)))).toEqual(new Set(['load', 'load-unchanged']));
  for (const [steps, detected] of quiet) expect(steps).toEqual(detected);
});

it('a few background clients get their figures once, and hide no step', () => {
  const steps = listSteps('calm', 4);
  expect(statesOf(steps)).toEqual(['keeping-up']);
  expect(steps.map(({ kind }) => kind)).toContain('applied');
});

describe('the caption', () => {
  const readSentences = ({ headline, sentences }: Step): string => [headline, ...sentences].join(' ');

  it('of a lossy network names the lost messages, and not the clients', () => {
    const captions = listSteps('lossy', 6)
      .filter(({ kind }) => kind === 'load')
      .map(readSentences);
    expect(captions[0]).toMatch(/12% of the messages are lost/);
    expect(captions.join(' ')).not.toMatch(/number of clients/);
  });

  it('of a retry storm says that the retries use the CPU, and that the latency rises', () => {
    const steps = [...openSteppedScenario('past-capacity').index.between(0, 12 * BLOCK_EVENTS, 'all')];
    const captionsOf = (kind: Step['kind']): string =>
      steps
        .filter((step) => step.kind === kind)
        .map(readSentences)
        .join(' ');
    expect(captionsOf('load')).toMatch(/Each retry uses the leader’s CPU/);
    expect(captionsOf('load-unchanged')).toMatch(
      /the retries continue\. The leader’s CPU is still the limit\. In that time, the median latency has risen from/,
    );
  });
});
