import { describe, expect, it } from 'vitest';
import { seedRangesByTier } from '../../../base/tier-testing.ts';
import type { NodeId, Slot } from '../../../base/units.ts';
import { executeScenario } from '../../../core/scenario/execute-scenario.ts';
import { parseScenario } from '../../../core/scenario/parse-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../../core/scenario/built-in-scenarios.ts';
import { DEFAULT_FUZZ_OPTIONS, runFuzzSeed } from '../../../addons/verification/model/search/run-seed.ts';
import { makeWorldForProtocol, type World } from '../../../core/sim/world.ts';
import type { RaftConfiguration } from '../algorithm/configuration.ts';
import type { RaftLogEntry } from '../algorithm/log.ts';
import type { EventRecord } from '../../../core/sim/events.ts';
import { RAFT, type Raft } from '../simulation/raft.ts';
import { RaftChecks } from './raft-checks.ts';

/** Runs a scenario and returns the reason why it ended early, or null. */
function stuckAt(text: string): string | null {
  const parsed = parseScenario(text);
  return parsed.ok ? executeScenario(parsed.value).stuck : parsed.error;
}

describe('committed in fact', () => {
  const start = 'cluster 3 exact protocol=raft checkpoint=3\ntimeout n1\nrun until applied 1 everywhere\ncommand x=1 to n1\n';

  it('[RC1] holds as soon as a majority has synced, before the leader knows', () => {
    expect(stuckAt(`${start}run until synced 2 on n1\nexpect committed 2 in fact`)).toMatch(/does not hold/);
    expect(stuckAt(`${start}run until synced 2 on n2\nexpect committed 2 x=1 in fact`)).toBeNull();
    expect(stuckAt(`${start}run until synced 2 on n2\nexpect committed 2 on n1`)).toMatch(/does not hold/);
  });

  it('[RC1] survives lost disks and snapshots', () => {
    expect(stuckAt(`${start}run until synced 2 on n2\ncrash n1\nlose-disk n1\nexpect committed 2 x=1 in fact`)).toBeNull();
    expect(stuckAt(`${start}command x=2 to n1\nrun until truncated 3 everywhere\nexpect committed 2 in fact`)).toBeNull();
  });

  it('[RC2] does not count copies that a later leader made, as in Figure 8', () => {
    const { text } = BUILT_IN_SCENARIOS.find((s) => s.id === 'raft-early-commit')!;
    expect(stuckAt(`${text}\nexpect committed 2 in fact`)).toMatch(/does not hold/);
  });
});

interface Proposal {
  readonly term: number;
  readonly index: Slot;
  /** Every configuration that the leader has used while it had the entry. */
  readonly configurations: Set<RaftConfiguration>;
  readonly syncedBy: Set<NodeId>;
}

/** A second computation of the commit index, which uses the servers' memory and decisions instead of their disk records. */
class ReferenceModel {
  committed = 0;
  private open: Proposal[] = [];
  private unsynced: { readonly node: NodeId; readonly lsn: number; readonly proposal: Proposal }[] = [];

  observe({ actor, notes, written, worldNotes }: EventRecord<Raft>, world: World<Raft>): void {
    const server = world.nodes[actor - 1]?.node;
    for (const { lsn, record: r } of written) {
      if (r.type !== 'append' || r.term !== server!.term) continue;
      if (notes.some((n) => n.kind === 'append' && n.why !== 'copied'))
        this.open.push({ term: r.term, index: r.index, configurations: new Set(), syncedBy: new Set() });
      const proposal = this.open.find((p) => p.term === r.term && p.index === r.index);
      if (proposal !== undefined) this.unsynced.push({ node: actor, lsn, proposal });
    }
    // A server that stops on a full disk has memory that it never wrote.
    if (server?.role === 'leader' && server.damage === null)
      for (const p of this.open)
        if (p.term === server.term) p.configurations.add(server.log.configurationAt(p.index)).add(server.log.configuration());
    this.unsynced = this.unsynced.filter(({ node, lsn, proposal }) => {
      if (worldNotes.some((n) => n.kind === 'crashed' && n.node === node && n.lost.includes(lsn))) return false;
      const { rows, durable } = world.node(node).disk;
      if ((rows.get(durable - 1)?.lsn ?? 0) < lsn) return true;
      proposal.syncedBy.add(node);
      return false;
    });
    for (const { index, configurations, syncedBy } of this.open) {
      const isMajority = (side: readonly NodeId[]): boolean => side.filter((m) => syncedBy.has(m)).length > side.length / 2;
      if ([...configurations].some((c) => isMajority(c.members) && isMajority(c.old ?? c.members)))
        this.committed = Math.max(this.committed, index);
    }
    this.open = this.open.filter((p) => p.index > this.committed);
  }
}

/** Replays a random run and returns the number of events after which an entry was committed that no server knew to be. */
function checkSeed(seed: number): number {
  const { header, journal, events } = runFuzzSeed(seed, { ...DEFAULT_FUZZ_OPTIONS, protocol: 'raft' });
  const world = makeWorldForProtocol<Raft>(RAFT, { config: header.config });
  const checks = new RaftChecks(world);
  const model = new ReferenceModel();
  const inputs = new Map(journal.map((entry) => [entry.event, entry]));
  let unknown = 0;
  while (world.events < Math.min(events, 2_000)) {
    const entry = inputs.get(world.events);
    const record = entry === undefined ? world.step()! : world.apply(entry.input, entry.at);
    checks.observe(record, world);
    model.observe(record, world);
    const last = checks.lastChosen();
    const informed = world.nodes.reduce((a, b) => (b.node.commitIndex > a.node.commitIndex ? b : a)).node;
    const declared: RaftLogEntry | undefined = informed.log.get(informed.commitIndex);
    const agrees = declared === undefined || declared.entry === (checks.chosen(informed.commitIndex) ?? declared).entry;
    if (last !== model.committed || last < informed.commitIndex || !agrees)
      expect.fail(
        `Seed ${seed}, event ${record.number}: ${last} by the checks, ${model.committed} by the model, ${informed.commitIndex} known`,
      );
    if (last > informed.commitIndex) unknown++;
  }
  return unknown;
}

describe('the commit tracker', () => {
  for (const { seeds, label, tags } of seedRangesByTier({ slow: 8, soak: 200 }))
    it(`${label}: agrees with an independent computation after every event`, { tags }, () => {
      expect(seeds.reduce((sum, seed) => sum + checkSeed(seed), 0)).toBeGreaterThan(seeds.length);
    });

  it('finds the committed entries on the disks that a run starts from', { tags: ['slow'] }, () => {
    const parsed = parseScenario('cluster 3 exact protocol=raft');
    const config = parsed.ok ? parsed.value.config : expect.fail(parsed.error);
    const former = makeWorldForProtocol<Raft>(RAFT, { config: { ...config, clients: 2, checkpointEvery: 10 } });
    const checks = new RaftChecks(former);
    for (let i = 0; i < 600; i++) {
      checks.observe(former.step()!, former);
      const disks = former.nodes.map(({ disk }) => Array.from({ length: disk.durable }, (_, row) => disk.rows.get(row)!));
      if (i % 7 === 0) expect(new RaftChecks(makeWorldForProtocol<Raft>(RAFT, { config, disks })).lastChosen()).toBe(checks.lastChosen());
    }
    expect(checks.lastChosen()).toBeGreaterThan(20);
  });
});
