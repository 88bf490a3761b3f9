// Tests that a third protocol works once it is added to the protocol registries, without any change to shared code.
import { afterAll, expect, it, vi } from 'vitest';
import type { ProtocolName } from '../../../core/sim/protocol/protocol-registry.ts';

// Test files share their modules, so this file extends a private copy of the registries.
vi.resetModules();
afterAll(() => void vi.resetModules());

const NAME = 'primary-backup' as ProtocolName;
const { PROTOCOL_NAMES } = await import('../../../core/sim/protocol/protocol-registry.ts');
(PROTOCOL_NAMES as ProtocolName[]).push(NAME);

await import('../../register/definitions.ts');
const { PROTOCOL_DEFINITIONS } = await import('../../../core/sim/protocol/protocol-catalog.ts');
const { PRIMARY_BACKUP_FORMATS } = await import('./formats.ts');
const { info, modes } = PROTOCOL_DEFINITIONS.get('raft');
PROTOCOL_DEFINITIONS.register(NAME, {
  ...PRIMARY_BACKUP_FORMATS,
  info: { ...info, supportsTables: false },
  modes: {
    log: {
      ...modes.log,
      config: { protocol: NAME, oneValue: false },
      terms: { ...modes.log.terms, title: 'Primary-backup' },
      help: {
        ...modes.log.help,
        switches: { 'skip-backups': { bug: 'The primary commits an entry without waiting for the backups' } },
        checkTitles: { P1: 'An applied entry is on every disk.' },
      },
    },
  },
});
const { PROTOCOL_SIMULATIONS } = await import('../../../core/sim/protocol/protocol.ts');
PROTOCOL_SIMULATIONS.register(NAME, (await import('./simulation.ts')).PRIMARY_BACKUP_SIMULATION);
const { registerPresentation } = await import('../../../core/trace/protocol-presentation.ts');
registerPresentation(NAME, (await import('./presentation.ts')).PRIMARY_BACKUP_PRESENTATION);

const { makeWorld } = await import('../../../api/index.ts');
const { Moment } = await import('../../../core/history/moment.ts');
const { deserializeSimState, serializeSimState } = await import('../../../core/history/snapshot.ts');
const { readTrace } = await import('../../../core/trace/trace-file.ts');
const { drawPicture } = await import('../../../core/view/board/draw-slide.ts');
const { toSvg } = await import('../../../core/view/drawing/to-svg.ts');
const { buildViewFrame } = await import('../../../core/view/project-frame.ts');
const { decodeStoredRow, encodeStoredRow } = await import('../../../runtime/storage/row-codec.ts');

const CLUSTER = 'cluster 3 protocol=primary-backup clients=0';
const SCENARIO = [CLUSTER, 'command x=1', 'run 500ms', 'crash n2', 'command y=2', 'run 200ms', 'restart n2', 'run 1s'].join('\n');

/** Saves the scenario's run as a trace, reads it back and replays it. */
function saveAndReplay() {
  const read = readTrace(makeWorld(SCENARIO).trace());
  if (!read.ok) throw new Error(read.error);
  const { run, digests } = read.value;
  const moment = Moment.first(run.header);
  while (moment.event < run.branches[0]!.tip) moment.step(run.journal.get(0)!);
  return { moment, journal: run.journal.get(0)!, savedDigest: digests.get(0)!.at(-1)!.digest };
}

it('replicates writes through a crash without a violation', () => {
  const world = makeWorld(SCENARIO);
  expect(world.read().nodes.map((n) => n.values)).toEqual(Array.from({ length: 3 }, () => ({ x: '1', y: '2' })));
  expect(world.check()).toBeNull();
  expect(world.do('show disks')).toContain('copy 2 y=2 (synced)');
});

it('is caught by its own check when a rule is switched off', () => {
  expect(makeWorld(`${CLUSTER} break=skip-backups\ncommand x=1\nrun until violation`).check()?.invariant).toBe('P1');
});

it('is saved and reopened with an equal digest', () => {
  const { moment, savedDigest } = saveAndReplay();
  expect(moment.world.digest()).toBe(savedDigest);
  expect(moment.checks.tried['P1']).toBeGreaterThanOrEqual(6);
});

it('has keyframes and disk rows that survive storage', () => {
  const { moment, journal } = saveAndReplay();
  const restored = deserializeSimState(serializeSimState(moment));
  for (let i = 0; i < 20; i++) for (const m of [moment, restored]) m.step(journal);
  expect(restored.world.digest()).toBe(moment.world.digest());
  const row = moment.world.node(2).disk.rows.get(1)!;
  expect(decodeStoredRow(encodeStoredRow(1, 1, row))).toEqual({ row, why: null });
});

it('is narrated', () => {
  const world = makeWorld(`${CLUSTER}\ncommand x=1`);
  const sentences = Array.from({ length: 40 }, () => world.step()!.text);
  expect(sentences).toContain('n3 stores index 1.');
  expect(sentences).toContain('n1 applies x=1.');
});

it('is drawn to SVG', () => {
  const { world, checks } = saveAndReplay().moment;
  const frame = buildViewFrame(world, { firstSlot: null, slots: 8 }, checks, '');
  expect(frame.checks.map((c) => c.title)).toEqual(['An applied entry is on every disk.']);
  const svg = toSvg(drawPicture(frame, { title: 'Backups', theme: 'light', view: 'both' }));
  for (const text of ['>n3<', 'x=1', 'y=2']) expect(svg).toContain(text);
});
