// Rule switches: each disables one Paxos rule. Correct Paxos has all switches off.
import { phrase, byVocabulary, perNotation } from '../../../base/index.ts';

/** Maps each switch name to its `RuleSwitchText`. */
export const paxosRuleSwitches = perNotation(() => ({
  'promise-before-sync': { bug: 'An acceptor sends its promise before syncing it to disk', rule: 'rule D2' },
  'vote-before-sync': { bug: `${phrase('Votes:counted')} are sent and counted before they are on disk`, rule: 'rule D3' },
  'own-value': { bug: `A new leader proposes its own values in slots for which its quorum reported ${phrase('votes')}`, rule: 'rule L3' },
  'skip-phase-1': { bug: 'A node that times out becomes leader immediately, without collecting promises', rule: 'rule L1' },
  'small-quorum': { bug: `One ${phrase('vote:counted')} less than a majority counts as a quorum` },
  'reuse-ballot': {
    bug: `A node sends Prepare before its ${phrase('ballot')} is on disk, so it can reuse the ${phrase('ballot')} after a restart`,
    rule: 'rule D1',
  },
  'ignore-promise': {
    bug: `An acceptor ${phrase('votes:verb')} ${phrase('in:ballot')} ${phrase('ballots')} lower than its promised ${phrase('ballot')}`,
    rule: 'rule A3',
  },
  'reply-early': {
    bug: `The leader replies to the client right after proposing, before a quorum has ${byVocabulary('voted', 'accepted the entry')}`,
    rule: 'rule D5',
  },
  'checkpoint-past-chosen': {
    bug: `A checkpoint includes entries that the node ${phrase('voted for')} but does not know to be chosen`,
    rule: 'rule C1',
  },
  'truncate-early': { bug: 'A node truncates its log before its checkpoint is on disk', rule: 'rule D6' },
  'forget-sessions': { bug: 'A checkpoint omits the session table, so a retried request runs again', rule: 'rule S3' },
  'no-drift-bound': { bug: 'Leases assume that clocks do not drift', rule: 'the bound ε of rule Q3' },
  'lease-below-gap': { bug: 'A follower’s lease ignores entries that are already chosen above a gap', rule: 'rule Q4' },
  'forget-lease-holders': { bug: 'A re-elected leader forgets which followers hold its leases', rule: 'rule Q4' },
  'follow-old-leader': { bug: 'A delayed heartbeat makes an acceptor grant its lease to an earlier leader again', rule: 'rule A5' },
  'read-without-quorum': { bug: 'A leader serves a read without confirming its leadership with a quorum', rule: 'rule Q2' },
  'two-memberships': {
    bug: 'A leader proposes under a new configuration without promises from that configuration’s quorum, and allows overlapping membership changes',
    rule: 'rules M4 and M7',
  },
  'adopt-stale-stop': {
    bug: `Up to engine 5, a new leader recovers a stop-the-world entry although a higher ${phrase('ballot:attempt')} has used later slots`,
    rule: 'rule M2',
  },
  'keep-read-confirmed': { bug: 'A read stays confirmed by the old members after the leader learns of new members', rule: 'rule Q2' },
  'overwrite-lease': { bug: 'A heartbeat from another leader ends a lease that is still valid', rule: 'rule Q3' },
  'apply-past-gap': { bug: 'A node applies chosen slots beyond a gap in its log', rule: 'rule R3' },
  'no-dedup': { bug: 'The state machine executes duplicate requests', rule: 'rule S2' },
  amnesia: { bug: `A node that lost its disk rejoins under its old identity and ${phrase('votes:verb')}`, rule: 'rule D8' },
  'believe-commit-index': {
    bug: `A follower treats its ${phrase('votes')} up to the commit index as chosen, regardless of their ${phrase('ballots')}`,
    rule: 'rule R2',
  },
  'adopt-any-vote': {
    bug: `A new leader adopts the first ${phrase('vote:short')} that is reported in a slot, not the one with the highest ${phrase('ballot')}`,
    rule: 'rule L3',
  },
  'forget-vote-ballot': {
    bug: `${byVocabulary('A vote’s ballot', 'The proposal number of an accepted value')} is not stored, so a restarted acceptor reports its ${phrase('votes:short')} under its promised ${phrase('ballot')}`,
    rule: 'rule A3',
  },
  'vote-keeps-promise': {
    bug: `${byVocabulary('A vote', 'Accepting a value')} ${phrase('in:ballot')} a higher ${phrase('ballot')} does not raise the acceptor’s promise`,
    rule: 'rule A3',
  },
  'count-old-promise': { bug: `A candidate counts a promise that answers one of its earlier ${phrase('ballots')}`, rule: 'rule L1' },
  'retry-fsync': { bug: 'A node retries a failed fsync and trusts the result, although its records were never written', rule: 'rule D9' },
  'skip-no-op': { bug: 'A new leader leaves a gap open instead of proposing a no-op, so later slots cannot be applied', rule: 'rule L3' },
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
