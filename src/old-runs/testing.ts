// Runs that differ between engines.
import { readdirSync, readFileSync } from 'node:fs';

export const OLD_ENGINE_VERSIONS = [3, 4, 5, 6];

/** The released traces whose events are the same on the current engine. All others in `testdata` diverge there. */
export const UPGRADABLE_TRACES = ['world-calm', 'world-leader-dies'];

const folderOf = (engine: number): URL => new URL(`testdata/engine-${engine}/`, import.meta.url);

export const listOldTraces = (engine: number): string[] => readdirSync(folderOf(engine)).map((name) => name.replace(/\.synod$/, ''));

/** Returns a trace that the first release of the engine wrote. */
export const readOldTrace = (engine: number, name: string): string => readFileSync(new URL(`${name}.synod`, folderOf(engine)), 'utf8');

/** Returns a trace whose events differ on the current engine. */
export const readDivergingTrace = (engine: number): string =>
  readOldTrace(engine, engine === 6 ? 'multi-paxos-seed-1' : 'world-leader-leaves');

/** Waits for n2 to become a candidate, which pre-vote prevents from engine 4 on. */
export const ENGINE_3_ONLY_SCENARIO =
  'cluster 3 seed=8\ntimeout n1\nrun until leader n1\nrun 100ms\ncut n1 -> n2\nrun until candidacy n2 within 1s\n';

/** Expects a leader to resign for a transfer that cannot succeed. From engine 5 on, the leader refuses the transfer. */
export const ENGINE_4_ONLY_SCENARIO =
  'cluster 5 quorum1=4 quorum2=2\ntimeout n1\nrun 1s\ncrash n4\ncrash n5\nrun 1s\ntransfer to n2\nrun 1s\nexpect no leader\n';

/** Violates I10 with all rules on, on engines 3 and 4. */
export const STALE_READ_SCENARIO = readFileSync(new URL('testdata/stale-quorum-read.txt', import.meta.url), 'utf8');
