// Seeds in which the random search finds a violation when one rule is switched off. Tests replay these seeds instead of searching for them.
// After a change to the engine or the search, `npm run fuzz -- --switch NAME --all` lists replacements.
import { assert } from '../../../../base/assert.ts';
import { DEFAULT_FUZZ_OPTIONS, type FuzzOptions, type FuzzSeedOutcome } from './run-seed.ts';
import { searchSeed } from './search-seed.ts';
import type { LivenessSwitch } from '../../../../core/sim/config/switches.ts';
import type { RuleSwitchesByProtocol } from '../../../../core/sim/protocol/protocol-registry.ts';

/** Returns the failing run of a seed, whichever part of the search finds it. */
export function failingRunOf(seed: number, options: Partial<FuzzOptions>): FuzzSeedOutcome {
  const { worst } = searchSeed(seed, { ...DEFAULT_FUZZ_OPTIONS, ...options });
  assert(worst !== null, 'a known seed has a failing run', { seed });
  return worst;
}

export interface ViolatingSeeds {
  /** Fuzzing seeds whose runs violate some safety invariant when the protocol rule is disabled. */
  readonly any: readonly [number, ...number[]];
  /** For each invariant that must detect the disabled rule, a seed that violates it when other invariants are ignored. */
  readonly byInvariant: Readonly<Record<string, number>>;
}

type PaxosSafetySwitch = Exclude<RuleSwitchesByProtocol['multi-paxos'], LivenessSwitch | 'adopt-stale-stop'>;

export const PAXOS_VIOLATION_SEEDS: Readonly<Record<PaxosSafetySwitch, ViolatingSeeds>> = {
  'keep-read-confirmed': { any: [140], byInvariant: { I10: 140 } },
  'overwrite-lease': { any: [10], byInvariant: { I10: 10 } },
  'promise-before-sync': { any: [5, 12], byInvariant: { I3: 5, I4: 39 } },
  'vote-before-sync': { any: [1, 4], byInvariant: { I3: 4, I4: 1, I1: 8, I9: 8 } },
  'own-value': { any: [1, 4], byInvariant: { I5: 1, I1: 1 } },
  'skip-phase-1': { any: [1, 4], byInvariant: { I5: 1, I1: 1 } },
  'small-quorum': { any: [1, 4], byInvariant: { I6: 1, I1: 5 } },
  'reuse-ballot': { any: [19, 31], byInvariant: { I2: 19 } },
  'ignore-promise': { any: [1, 4], byInvariant: { I3: 1 } },
  'reply-early': { any: [1, 2], byInvariant: { I9: 1 } },
  'checkpoint-past-chosen': { any: [1, 2], byInvariant: { I12: 1, I7: 65 } },
  'truncate-early': { any: [1, 2], byInvariant: { I4: 28, I12: 1 } },
  'forget-sessions': { any: [1, 3], byInvariant: { I8: 1 } },
  'no-drift-bound': { any: [30, 42], byInvariant: { I11: 30 } },
  'lease-below-gap': { any: [1376], byInvariant: { I10: 1376 } },
  'forget-lease-holders': { any: [12, 160], byInvariant: { I10: 12 } },
  'follow-old-leader': { any: [203], byInvariant: { I11: 203 } },
  'read-without-quorum': { any: [4], byInvariant: { I10: 4 } },
  'two-memberships': { any: [1, 60], byInvariant: { I1: 29 } },
  'apply-past-gap': { any: [1, 2], byInvariant: { I6: 1, I7: 1 } },
  'no-dedup': { any: [1, 4], byInvariant: { I8: 1 } },
  amnesia: { any: [9, 37], byInvariant: { I3: 158, I4: 9 } },
  'believe-commit-index': { any: [40, 62], byInvariant: { I6: 40, I7: 40 } },
  'adopt-any-vote': { any: [1], byInvariant: { I5: 1 } },
  'forget-vote-ballot': { any: [15], byInvariant: { I4: 15 } },
  'vote-keeps-promise': { any: [27], byInvariant: { I3: 27 } },
  'retry-fsync': { any: [4], byInvariant: { I4: 4 } },
  'count-old-promise': { any: [1], byInvariant: { I5: 1 } },
};

export const PAXOS_SAFETY_SWITCHES = Object.keys(PAXOS_VIOLATION_SEEDS) as readonly PaxosSafetySwitch[];

export const RAFT_VIOLATION_SEEDS: Readonly<Record<RuleSwitchesByProtocol['raft'], number>> = {
  'vote-twice': 4,
  'any-log': 1,
  'longest-log-wins': 1,
  'forget-vote': 5,
  'always-truncate': 9,
  'no-consistency-check': 3,
  'trust-heartbeat-commit': 60,
  'commit-earlier-terms': 61,
  'read-without-quorum': 2,
  'no-joint-consensus': 3,
  'overlapping-changes': 1,
  'change-before-commit': 1,
  'lease-after-transfer': 1,
  'retry-fsync': 25,
};
