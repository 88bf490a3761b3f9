import { describe, expect, test } from 'vitest';
import { parseWorldConfig, DEFAULT_CONFIG } from '../../../core/sim/config/config.ts';
import { DISK_PRESETS, findDiskPresetId } from '../../../core/sim/config/disk-presets.ts';
import { CONFIG_FIELD_NAMES, CONFIG_FIELDS } from '../../../core/sim/config/fields.ts';
import { makePaxosWorld } from '../../../protocols/paxos/simulation/paxos-world.ts';
import { makeSliderScale } from '../../kit/Slider.tsx';
import { groupCutLinks, describeCutLinks, describePartitionQuorum, findPartitionSides } from './cuts.ts';
import { describeDraftChanges, applyDraftToConfig } from './world-draft.ts';
import {
  fieldChoiceLabel,
  describeFieldChoice,
  configFieldsInGroup,
  formatFieldNumber,
  formatFieldValue,
  nodeSyncLatencies,
  configSectionsInGroup,
  unsectionedFields,
  sliderRangeFor,
} from './field-values.ts';
import { summarizeChangedFields } from './FieldSections.tsx';
import { formatRunTitleFromConfig } from '../../../core/scenario/default-title.ts';

describe('fields', () => {
  test('every field belongs to exactly one group', () => {
    const groups = ['cluster', 'network', 'disks', 'clients'] as const;
    const all = groups.flatMap((g) => [...configFieldsInGroup(g, true), ...configFieldsInGroup(g, false)]);
    expect([...all].sort()).toEqual([...CONFIG_FIELD_NAMES].sort());
    const nonLive = groups.flatMap((g) => configFieldsInGroup(g, false));
    expect(nonLive).toEqual(CONFIG_FIELD_NAMES.filter((name) => !CONFIG_FIELDS[name].live));
    // Only the cluster drawer can start a new simulation, so it must contain every field that cannot change mid-run.
    expect(configFieldsInGroup('cluster', false)).toEqual(nonLive);
  });

  test('each heading forms a section, and every field is in a section', () => {
    expect(configSectionsInGroup('cluster', true).map((p) => p.part)).toEqual([
      '',
      'Pre-vote and check quorum',
      'Leader',
      'Batching',
      'Checkpoints',
      'CPU',
      'One value',
    ]);
    expect(configSectionsInGroup('cluster', false).map((p) => p.part)).toEqual(['', 'Quorums', 'Leases and clocks', 'One value']);
    const fields = (live: boolean) => configSectionsInGroup('cluster', live).flatMap((p) => p.fields);
    expect([...fields(true)].sort()).toEqual([...configFieldsInGroup('cluster', true)].sort());
    // Rarely used fields are in collapsed sections; common ones are not.
    expect(configSectionsInGroup('network', true).map((p) => p.part)).toEqual(['Bandwidth and order', '', 'Regions']);
    expect(configSectionsInGroup('disks', true).map((p) => p.part)).toEqual(['', 'Throughput and recovery', 'Jitter and stalls']);
    expect(configSectionsInGroup('clients', true).map((p) => p.part)).toEqual(['', 'Reads and keys']);
    expect(unsectionedFields('network', true)).toEqual(['delayMicros', 'jitterMicros', 'lossPpm', 'duplicatePpm', 'byHand']);
  });

  test('a collapsed section summarizes its changed fields', () => {
    expect(summarizeChangedFields(DEFAULT_CONFIG, ['batchSize', 'batchMicros'])).toBe('defaults');
    expect(summarizeChangedFields({ ...DEFAULT_CONFIG, batchSize: 8 }, ['batchSize', 'batchMicros'])).toBe('8');
    expect(summarizeChangedFields({ ...DEFAULT_CONFIG, batchSize: 8, batchMicros: 5_000 }, ['batchSize', 'batchMicros'])).toBe('2 changed');
  });

  test('choices and zero values have labels, and unsafe choices are marked', () => {
    expect(fieldChoiceLabel('syncPolicy', 'early')).toContain('unsafe');
    expect(fieldChoiceLabel('syncPolicy', 'background')).toContain('unsafe');
    expect(fieldChoiceLabel('election', 'lazy')).toBe('Lazy');
    expect(formatFieldNumber('checkpointEvery', 0)).toBe('never');
    expect(formatFieldNumber('bandwidthKibPerSecond', 0)).toBe('no limit');
    for (const name of ['readMode', 'syncPolicy'] as const) {
      const spec = CONFIG_FIELDS[name];
      if (spec.type === 'choice') for (const c of spec.choices) expect(describeFieldChoice(name, c, 'multi-paxos')).not.toBe('');
    }
  });

  test('numbers are formatted in readable units', () => {
    expect(formatFieldNumber('syncMicros', 100)).toBe('100 µs');
    expect(formatFieldNumber('syncMicros', 8000)).toBe('8 ms');
    expect(formatFieldNumber('lossPpm', 25_000)).toBe('2.5 %');
    expect(formatFieldNumber('lossPpm', 0)).toBe('0 %');
    expect(formatFieldNumber('readPercent', 20)).toBe('20 %');
    expect(formatFieldValue('fifo', true)).toBe('on');
    expect(formatFieldValue('election', 'lazy')).toBe('lazy');
  });

  test('every slider position is a valid value, and both ends of the range are reachable', { tags: ['slow'] }, () => {
    for (const name of CONFIG_FIELD_NAMES) {
      const spec = CONFIG_FIELDS[name];
      if (spec.type !== 'number' || name === 'seed') continue;
      const track = makeSliderScale(sliderRangeFor(name));
      for (let p = 0; p <= track.last; p++) {
        const value = track.toValue(p);
        expect(parseWorldConfig({ [name]: value }), `${name} at ${p}: ${value}`).toMatchObject({ ok: true });
        // A slider position must survive conversion to a value and back, or the arrow keys would get stuck on it.
        expect(track.toPosition(value), `${name} at ${value}`).toBe(p);
      }
      expect(track.toValue(0)).toBe(spec.min);
      expect(track.toValue(track.last)).toBe(spec.max);
    }
  });

  test('devices and the sync latency of each node', () => {
    expect(findDiskPresetId(DEFAULT_CONFIG)).toBe('ssd');
    for (const d of DISK_PRESETS) expect(findDiskPresetId({ ...DEFAULT_CONFIG, ...d.settings })).toBe(d.value);
    expect(findDiskPresetId({ ...DEFAULT_CONFIG, syncMicros: 1234 })).toBe('');
    expect(findDiskPresetId({ ...DEFAULT_CONFIG, diskKibPerSecond: 0 })).toBe('');
    expect(nodeSyncLatencies({ nodes: 3, syncMicros: 1000, nodeSyncMicros: [null, 40_000] })).toEqual([
      { node: 1, micros: 1000, isOverride: false },
      { node: 2, micros: 40_000, isOverride: true },
      { node: 3, micros: 1000, isOverride: false },
    ]);
  });
});

describe('the draft of a new world', () => {
  const running = { ...DEFAULT_CONFIG, delayMicros: 33_000, nodeSyncMicros: [null, null, null, null, 9000] };

  test('applies the draft on top of the current settings', () => {
    const config = applyDraftToConfig(running, { fields: { nodes: 3 }, switches: ['own-value'] });
    expect(config).toMatchObject({ nodes: 3, delayMicros: 33_000, nodeSyncMicros: [null, null, null], switches: ['own-value'] });
    expect(parseWorldConfig(config).ok).toBe(true);
  });

  test('lists the changes and omits reverted ones', () => {
    expect(describeDraftChanges(running, { fields: { nodes: 5 }, switches: null })).toEqual([]);
    expect(describeDraftChanges(running, { fields: { nodes: 7, election: 'lazy' }, switches: ['amnesia'] })).toEqual([
      'nodes 7',
      'election lazy',
      'with the bug “Amnesia”',
    ]);
    expect(describeDraftChanges({ ...running, switches: ['amnesia'] }, { fields: {}, switches: [] })).toEqual([
      'without the bug “Amnesia”',
    ]);
  });

  test('derives the world title from the config', () => {
    expect(formatRunTitleFromConfig({ ...running, nodes: 1, seed: 7 })).toBe('1 node, seed 7');
    expect(formatRunTitleFromConfig({ ...running, switches: ['own-value'] })).toBe('Broken: own-value (5 nodes, seed 42)');
  });
});

describe('cut links', () => {
  const nodes = [1, 2, 3, 4, 5];
  const cutsAfter = (...inputs: Parameters<ReturnType<typeof makePaxosWorld>['apply']>[0][]) => {
    const world = makePaxosWorld({ config: DEFAULT_CONFIG });
    for (const input of inputs) world.apply(input, 0);
    return world.network.cuts();
  };

  test('recognizes a partition', () => {
    const cuts = cutsAfter({
      kind: 'partition',
      groups: [
        [1, 2],
        [3, 4, 5],
      ],
    });
    expect(findPartitionSides(cuts, nodes)).toEqual([
      [1, 2],
      [3, 4, 5],
    ]);
    expect(describeCutLinks(cuts, nodes)).toBe('The network is partitioned: n1 n2 | n3 n4 n5.');
  });

  test('lists two-way and one-way cuts', () => {
    const cuts = cutsAfter({ kind: 'cut', from: 1, to: 2 }, { kind: 'cut', from: 2, to: 1 }, { kind: 'cut', from: 3, to: 4 });
    expect(groupCutLinks(cuts)).toEqual({ both: [[1, 2]], oneWay: [[3, 4]] });
    expect(findPartitionSides(cuts, nodes)).toBeNull();
    expect(describeCutLinks(cuts, nodes)).toBe('Links cut: n1 ↔ n2, n3 → n4.');
  });

  test('treats an isolated node as its own side, and reports no cuts after healing', () => {
    expect(describeCutLinks(cutsAfter({ kind: 'isolate', node: 2 }), nodes)).toBe('The network is partitioned: n1 n3 n4 n5 | n2.');
    expect(describeCutLinks(cutsAfter({ kind: 'isolate', node: 2 }, { kind: 'heal' }), nodes)).toBe('');
  });

  test('reports whether a side has a quorum', () => {
    expect(describePartitionQuorum(3, 5, DEFAULT_CONFIG)).toBe('3 of 5: a quorum');
    expect(describePartitionQuorum(2, 5, { ...DEFAULT_CONFIG, quorum1: 4, quorum2: 2 })).toBe('2 of 5: a quorum in Phase 2 only');
    expect(describePartitionQuorum(2, 4, DEFAULT_CONFIG)).toBe('2 of 4: no quorum');
  });
});
