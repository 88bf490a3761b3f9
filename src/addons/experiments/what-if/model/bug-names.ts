// Names a run that is unsafe on purpose by what its nodes do wrong.
import { byVocabulary, perNotation, phrase } from '../../../../base/index.ts';
import { describeUnsafeQuorums } from '../../../../core/sim/config/quorums.ts';
import { repliesBeforeSync } from '../../../../core/sim/config/unsafe-config.ts';
import { configChangeOf } from '../../../../core/sim/input-kinds.ts';
import type { AnyRuleSwitch } from '../../../../core/sim/protocol/protocol-registry.ts';
import type { WorldConfig } from '../../../../core/sim/types.ts';
import type { FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';

const switchHeadings = perNotation((): Readonly<Record<AnyRuleSwitch, string>> => ({
  'promise-before-sync': 'Acceptors promise before fsync',
  'vote-before-sync': `Acceptors ${byVocabulary('vote', 'accept')} before fsync`,
  'own-value': `The leader ignores reported ${phrase('votes:short')}`,
  'skip-phase-1': 'Phase 1 is skipped',
  'small-quorum': 'Quorums are too small',
  'reuse-ballot': `A node reuses its ${phrase('ballot')}`,
  'ignore-promise': 'Acceptors ignore their promises',
  'reply-early': 'The leader replies early',
  'checkpoint-past-chosen': 'Checkpoints include unchosen entries',
  'truncate-early': 'Nodes truncate their logs early',
  'forget-sessions': 'Checkpoints omit the sessions',
  'no-drift-bound': 'Leases ignore clock drift',
  'lease-below-gap': 'Leases ignore entries above a gap',
  'forget-lease-holders': 'The leader forgets its leases',
  'follow-old-leader': 'Acceptors follow an old leader',
  'read-without-quorum': 'The leader reads without a quorum',
  'two-memberships': 'Membership changes overlap',
  'adopt-stale-stop': 'The leader recovers a stale stop entry',
  'keep-read-confirmed': 'Old members confirm a read',
  'overwrite-lease': 'A heartbeat ends a valid lease',
  'apply-past-gap': 'Nodes apply past a gap',
  'no-dedup': 'Nodes execute duplicate requests',
  amnesia: 'A node rejoins without its disk',
  'believe-commit-index': 'Followers trust the commit index',
  'adopt-any-vote': `The leader adopts any ${phrase('vote:short')}`,
  'forget-vote-ballot': `Acceptors forget ${phrase('ballots')}`,
  'vote-keeps-promise': `${byVocabulary('Voting', 'Accepting')} does not raise the promise`,
  'count-old-promise': 'Candidates count old promises',
  'retry-fsync': 'Nodes retry a failed fsync',
  'skip-no-op': 'The leader leaves gaps open',
  'vote-twice': 'Servers vote twice',
  'any-log': 'Servers vote for any log',
  'longest-log-wins': 'The longest log wins',
  'forget-vote': 'Servers forget their votes',
  'always-truncate': 'Followers always truncate',
  'no-consistency-check': 'Followers skip the consistency check',
  'commit-earlier-terms': 'The leader commits earlier terms',
  'trust-heartbeat-commit': 'Followers trust the commit index',
  'no-joint-consensus': 'Joint consensus is skipped',
  'overlapping-changes': 'Membership changes overlap',
  'change-before-commit': 'A new leader changes members early',
  'lease-after-transfer': 'The lease outlives a transfer',
}));

const nameBugsOf = (config: WorldConfig): readonly string[] => [
  ...config.switches.map((name) => switchHeadings()[name]),
  ...(repliesBeforeSync(config) ? ['Nodes reply before fsync'] : []),
  ...(describeUnsafeQuorums(config) === null ? [] : ['Quorums do not intersect']),
];

/** Returns a heading for each rule that is off at any time in the run. */
export function listBugHeadings({ header: { config }, journal, events }: FlattenedRun): readonly string[] {
  const changed = journal
    .filter(({ event }) => event < events)
    .map(({ input }) => ({ ...config, ...configChangeOf(input, config, config.nodes) }));
  return [...new Set([config, ...changed].flatMap(nameBugsOf))];
}
