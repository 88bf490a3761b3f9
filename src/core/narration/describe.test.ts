// Compares one real example of each sentence pattern with a golden file. `REWRITE=1` regenerates the file; check that each line is accurate
// and readable before committing it.
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG } from '../sim/config/config.ts';
import type { SimulationInput } from '../sim/inputs.ts';
import { makePaxosWorld } from '../../protocols/paxos/simulation/paxos-world.ts';
import type { DescribedEvent } from './described-event.ts';
import { describeEvent } from './describe.ts';
import { DESCRIBED_DECISION_KINDS } from '../../protocols/paxos/presentation/describe-paxos.ts';
import { makeNodeActionInput, runTestScript, SCRIPTED_TEST_RUNS, makePutCommandInput } from '../trace/testing.ts';
import { describeInput } from './describe-input.ts';
import { timelineMarkersOf } from './timeline-markers.ts';
import { paxosTerms } from '../../protocols/paxos/terms.ts';

const line = (d: DescribedEvent): string =>
  [
    `${d.text}${d.rules.length === 0 ? '' : ` [${d.rules.join(' ')}]`}`,
    d.interest,
    d.topics.join(' '),
    d.causeText === '' ? '' : `because of ${d.causeText}`,
    d.command,
    d.slot === 0 ? '' : `slot ${d.slot}`,
  ]
    .filter((part) => part !== '')
    .join(' · ');
const shapeOf = (d: DescribedEvent): string =>
  `${d.interest} ${d.text
    .replace(/\b[a-z](=\w+( if v\d+)?|\?|×)/g, 'op')
    .replace(/\d+/g, '#')
    .replace(/(n#, )+n# and n#|n# and n#/g, 'nodes')}`;

describe('event descriptions', () => {
  it('match the golden file, with one example of each pattern', { tags: ['slow'] }, () => {
    const out: string[] = [];
    const seen = new Set<string>();
    for (const play of SCRIPTED_TEST_RUNS) {
      out.push(`# ${play.name}`);
      runTestScript(play, (record, world) => {
        const d = describeEvent(record, world);
        const shape = shapeOf(d);
        if (seen.has(shape)) return;
        seen.add(shape);
        out.push(line(d));
        for (const m of timelineMarkersOf(record, world)) out.push(`    mark ${m.kind}: ${m.text}`);
      });
    }
    const path = new URL('./testdata/sentences.txt', import.meta.url);
    const text = `${out.join('\n')}\n`;
    if (process.env['REWRITE'] === '1') writeFileSync(path, text);
    expect(text).toBe(readFileSync(path, 'utf8'));
  });

  it('cover every kind of node note, world note and input', { tags: ['slow'] }, () => {
    const kinds = new Set<string>();
    const inputs = new Set<string>();
    for (const play of SCRIPTED_TEST_RUNS)
      runTestScript(play, (record) => {
        kinds.add(record.happening.kind);
        for (const n of record.notes) kinds.add(n.kind);
        for (const n of record.worldNotes) kinds.add(n.kind);
        if (record.happening.kind === 'input') inputs.add(record.happening.input.kind);
      });
    const world = [
      'invoke',
      'answered',
      'redirected',
      'crashed',
      'cut-tail',
      'sync-begins',
      'deferred',
      'dropped',
      'refused',
      'busy',
      'truncated',
      'disk-full',
      'added',
    ];
    const happenings = ['deliver', 'lose', 'group', 'sync', 'timer', 'client', 'input'];
    // Only runs of engine 4 report known faults.
    expect([...DESCRIBED_DECISION_KINDS, ...world, ...happenings].filter((k) => !kinds.has(k))).toEqual(['rule-call']);
    expect(inputs.size).toBe(28);
  });

  it('are well-formed sentences of bounded length', { tags: ['slow'] }, () => {
    const malformed: DescribedEvent[] = [];
    for (const play of SCRIPTED_TEST_RUNS)
      runTestScript(play, (record, world) => {
        const described = describeEvent(record, world);
        const { text, causeText, cause } = described;
        const wellFormed =
          text.length < 520 &&
          /^[A-Za-z“].*[.]$/.test(text) &&
          !/'|undefined|null|NaN|\[object| {2}|!/.test(`${text} ${causeText}`) &&
          (cause === null || cause < record.number);
        if (!wellFormed) malformed.push(described);
      });
    expect(malformed.slice(0, 3)).toEqual([]);
  });

  it('explain why a node ignores a request to start an election', () => {
    const world = makePaxosWorld({ config: { ...DEFAULT_CONFIG, nodes: 3 } });
    world.apply({ kind: 'add-node' }, 0);
    const record = world.apply(makeNodeActionInput('campaign', 4), 0);
    expect(describeEvent(record, world).text).toBe('n4 does not start an election, because it is not a member.');
  });

  it('stay short when a leader takes over many slots', () => {
    const slots = Array.from({ length: 20 }, (_, i) => i + 7);
    const world = makePaxosWorld({ config: DEFAULT_CONFIG });
    const record = world.step()!;
    const ballot = { round: 3, node: 2 };
    const notes = slots.map(
      (slot) =>
        ({
          kind: 'propose',
          slot,
          ballot,
          entry: { type: 'noop' },
          why: slot % 2 === 0 ? 'filled' : 'adopted',
          ...(slot % 2 === 1 && { from: { round: 1, node: 1 }, reporters: [2, 3] }),
        }) as const,
    );
    const { text } = describeEvent({ ...record, actor: 2, notes, worldNotes: [] }, world);
    expect(text).toBe(
      'n2 adopts the reported values in slots 7, 9, 11, 13 and 6 more, because each has the highest ballot reported for its slot (1.n1, from n2 and n3). It proposes no-ops in slots 8, 10, 12, 14 and 6 more (ballot 3.n2), because no promise reported a vote there.',
    );
  });
});

describe('input labels', () => {
  it.each<[SimulationInput, string]>([
    [makeNodeActionInput('crash', 1), 'Crash n1'],
    [makeNodeActionInput('restart', 1), 'Restart n1'],
    [makeNodeActionInput('pause', 2), 'Pause n2'],
    [makeNodeActionInput('resume', 2), 'Resume n2'],
    [makeNodeActionInput('lose-disk', 2), 'Wipe n2’s disk'],
    [makeNodeActionInput('isolate', 2), 'Isolate n2'],
    [makeNodeActionInput('campaign', 3), 'Start an election on n3'],
    [{ kind: 'damage', node: 1, lsn: 12 }, 'Corrupt record 12 of n1’s log'],
    [
      {
        kind: 'partition',
        groups: [
          [1, 2],
          [3, 4, 5],
        ],
      },
      'Partition the network: n1 n2 | n3 n4 n5',
    ],
    [{ kind: 'cut', from: 1, to: 2 }, 'Cut the link from n1 to n2'],
    [{ kind: 'mend', from: 1, to: 2 }, 'Heal the link from n1 to n2'],
    [{ kind: 'heal' }, 'Heal all links'],
    [{ kind: 'drop', flight: 7 }, 'Drop message 7'],
    [{ kind: 'delay', flight: 7, byMicros: 12_500 }, 'Delay message 7 by 12.5 ms'],
    [{ kind: 'duplicate', flight: 7 }, 'Duplicate message 7'],
    [makePutCommandInput('x', '4'), 'Send x=4'],
    [makePutCommandInput('x', '4', 2), 'Send x=4 to n2'],
    [{ kind: 'set', field: 'syncMicros', value: 850 }, 'Set default fsync latency to 850 µs'],
    [{ kind: 'set', field: 'lossPpm', value: 15_000 }, 'Set loss to 1.5 %'],
    [{ kind: 'set', field: 'electionTimeoutMicros', value: 10_000_000 }, 'Set election timeout to 10 s'],
    [{ kind: 'set-node-sync', node: 2, micros: 8_000 }, 'Set n2’s fsync latency to 8 ms'],
    [{ kind: 'set-node-sync', node: 2, micros: null }, 'Reset n2’s fsync latency'],
    [{ kind: 'stall', node: 2, micros: 50_000 }, 'Stall n2’s fsync for 50 ms'],
    [{ kind: 'fill-disk', node: 2 }, 'Fill n2’s disk'],
    [{ kind: 'free-disk', node: 2 }, 'Free space on n2’s disk'],
    [{ kind: 'battery-failure', node: 2 }, 'Fail n2’s cache battery'],
    [{ kind: 'add-node' }, 'Add a node'],
    [{ kind: 'reconfigure', members: [1, 2, 4], policy: 'alpha-window' }, 'Change the members to n1, n2 and n4 (α-window)'],
    [{ kind: 'command', operation: { op: 'get', key: 'x' }, mode: 'stale', to: 2 }, 'Send x? to n2 (stale read)'],
    [{ kind: 'power-failure' }, 'Cut the power'],
  ])('%j', (input, expected) => {
    expect(describeInput(input, paxosTerms())).toBe(expected);
  });
});
