// Rule switches: each disables one Paxos rule. Correct Paxos has all switches off.
import { phrase, byVocabulary, perNotation } from '../../../base/index.ts';

/** Maps each switch name to a one-sentence description of the broken rule. */
export const paxosRuleSwitches = perNotation(() => ({
  'promise-before-sync': 'An acceptor sends its promise before syncing it to disk (rule D2 off).',
  'vote-before-sync': `${phrase('Votes:counted')} are sent and counted before they are on disk (rule D3 off).`,
  'own-value': `A new leader proposes its own values in slots for which its quorum reported ${phrase('votes')} (rule L3 off).`,
  'skip-phase-1': 'A node that times out becomes leader immediately, without collecting promises (rule L1 off).',
  'small-quorum': `One ${phrase('vote:counted')} less than a majority counts as a quorum.`,
  'reuse-ballot': `A node sends Prepare before its ${phrase('ballot')} is on disk, so it can reuse the ${phrase('ballot')} after a restart (rule D1 off).`,
  'ignore-promise': `An acceptor ${phrase('votes:verb')} ${phrase('in:ballot')} ${phrase('ballots')} lower than its promised ${phrase('ballot')} (rule A3 off).`,
  'reply-early': `The leader replies to the client right after proposing, before a quorum has ${byVocabulary('voted', 'accepted the entry')} (rule D5 off).`,
  'checkpoint-past-chosen': `A checkpoint includes entries that the node ${phrase('voted for')} but does not know to be chosen (rule C1 off).`,
  'truncate-early': 'A node truncates its log before its checkpoint is on disk (rule D6 off).',
  'forget-sessions': 'A checkpoint omits the session table, so a retried request runs again (rule S3 off).',
  'no-drift-bound': 'Leases assume that clocks do not drift (the bound ε of rule Q3 off).',
  'lease-below-gap': 'A follower’s lease ignores entries that are already chosen above a gap (rule Q4 off).',
  'forget-lease-holders': 'A re-elected leader forgets which followers hold its leases (rule Q4 off).',
  'follow-old-leader': 'A delayed heartbeat makes an acceptor grant its lease to an earlier leader again (rule A5 off).',
  'read-without-quorum': 'A leader serves a read without confirming its leadership with a quorum (rule Q2 off).',
  'two-memberships':
    'A leader proposes under a new configuration without promises from that configuration’s quorum, and allows overlapping membership changes (rules M4 and M7 off).',
  'adopt-stale-stop': `Up to engine 5, a new leader recovers a stop-the-world entry although a higher ${phrase('ballot:attempt')} has used later slots (rule M2 off).`,
  'keep-read-confirmed': 'A read stays confirmed by the old members after the leader learns of new members (rule Q2 off).',
  'overwrite-lease': 'A heartbeat from another leader ends a lease that is still valid (rule Q3 off).',
  'apply-past-gap': 'A node applies chosen slots beyond a gap in its log (rule R3 off).',
  'no-dedup': 'The state machine executes duplicate requests (rule S2 off).',
  amnesia: `A node that lost its disk rejoins under its old identity and ${phrase('votes:verb')} (rule D8 off).`,
  'believe-commit-index': `A follower treats its ${phrase('votes')} up to the commit index as chosen, regardless of their ${phrase('ballots')} (rule R2 off).`,
  'adopt-any-vote': `A new leader adopts the first ${phrase('vote:short')} that is reported in a slot, not the one with the highest ${phrase('ballot')} (rule L3 off).`,
  'forget-vote-ballot': `${byVocabulary('A vote’s ballot', 'The proposal number of an accepted value')} is not stored, so a restarted acceptor reports its ${phrase('votes:short')} under its promised ${phrase('ballot')} (rule A3 off).`,
  'vote-keeps-promise': `${byVocabulary('A vote', 'Accepting a value')} ${phrase('in:ballot')} a higher ${phrase('ballot')} does not raise the acceptor’s promise (rule A3 off).`,
  'count-old-promise': `A candidate counts a promise that answers one of its earlier ${phrase('ballots')} (rule L1 off).`,
  'retry-fsync': 'A node retries a failed fsync and trusts the result, although its records were never written (rule D9 off).',
  'skip-no-op': 'A new leader leaves a gap open instead of proposing a no-op, so later slots cannot be applied (rule L3 off).',
}));

export type PaxosRuleSwitch = keyof ReturnType<typeof paxosRuleSwitches>;

export const PAXOS_RULE_SWITCH_NAMES = Object.keys(paxosRuleSwitches()) as readonly PaxosRuleSwitch[];

/** The switches whose rules Paxos for one value has too. */
export const ONE_VALUE_SWITCHES: readonly PaxosRuleSwitch[] = [
  'promise-before-sync',
  'vote-before-sync',
  'own-value',
  'skip-phase-1',
  'small-quorum',
  'reuse-ballot',
  'ignore-promise',
  'amnesia',
  'adopt-any-vote',
  'forget-vote-ballot',
  'vote-keeps-promise',
  'count-old-promise',
  'retry-fsync',
];
