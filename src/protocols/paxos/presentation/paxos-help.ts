// The long texts of Multi-Paxos, and the settings, rule switches, messages and conditions that some of its configurations do not use.
import type { ProtocolHelp } from '../../../core/sim/protocol/protocol-texts.ts';
import {
  needsCheckpoints,
  needsLeases,
  noEffectIf,
  partialEffectIf,
  type LimitationRule,
  type ProtocolLimitations,
} from '../../../core/sim/config/limitation.ts';
import { isWitness } from '../../../consensus/index.ts';
import { usesCoordinatedCheckpoints } from '../algorithm/settings.ts';
import { paxosRuleSwitches } from '../algorithm/switches.ts';
import { paxosCheckTitles } from '../checks/titles.ts';
import { nodeName, phrase, perNotation, byVocabulary } from '../../../base/index.ts';

// Basic Paxos keeps no leader between commands (rule E4).
const needsStableLeader: LimitationRule = (c) => noEffectIf(c.election === 'basic', 'election=basic has no stable leader');
// Basic Paxos (rule E4) and ballot leader election (rule E8) skip the pre-vote (rule E5).
const needsPreVoteMode: LimitationRule = (c) =>
  noEffectIf(c.election === 'basic' || c.election === 'ble', `election=${c.election} runs no pre-vote`);
const needsPreVote: LimitationRule = (c) => needsPreVoteMode(c) ?? noEffectIf(!c.preVote, 'pre-vote is off');
// Nodes send probes only for ballot leader election (rule E7) or for a preferred leader (rule H3).
const needsProbes: LimitationRule = (c) =>
  noEffectIf(c.election !== 'ble' && c.preferredLeader === 0, 'only election=ble and a preferred leader send probes');
const needsFollowerLeases: LimitationRule = (c) => noEffectIf(c.followerLeaseMicros === 0, 'follower leases are off (follower-lease=0)');
const needsCoordination: LimitationRule = (c) =>
  needsCheckpoints(c) ?? noEffectIf(!usesCoordinatedCheckpoints(c), 'checkpoints are not coordinated');

const cappedQuorum =
  (name: 'quorum1' | 'quorum2'): LimitationRule =>
  (c) =>
    partialEffectIf(c[name] > c.nodes, `a quorum cannot be larger than the cluster (${c.nodes} nodes)`);

const PAXOS_LIMITATIONS: ProtocolLimitations = {
  settings: {
    preVote: needsPreVoteMode,
    checkQuorum: needsStableLeader,
    heartbeatMicros: needsStableLeader,
    preferredLeader: (c) =>
      needsStableLeader(c) ?? noEffectIf(isWitness(c, c.preferredLeader), `${nodeName(c.preferredLeader)} is a witness`),
    thrifty: (c) => partialEffectIf(c.election === 'basic', 'election=basic sends every Accept to all members'),
    quorum1: cappedQuorum('quorum1'),
    quorum2: cappedQuorum('quorum2'),
    witnesses: (c) => partialEffectIf(c.witnesses >= c.nodes, `${nodeName(1)} is never a witness`),
    // Rule M3: α is fixed when the cluster starts, and is at least the initial window.
    window(c) {
      const alpha = Math.max(c.alpha, c.initialWindow);
      return partialEffectIf(c.window > alpha, `alpha=${alpha} caps the window at ${alpha}, and only a new run can raise alpha`);
    },
    alpha: (c) => partialEffectIf(c.alpha < c.initialWindow, `alpha is raised to the initial window, ${c.initialWindow}`),
    batchSize: (c) => partialEffectIf(c.election === 'basic', `election=basic proposes one command per ${phrase('ballot')}`),
    batchMicros: (c) => noEffectIf(c.batchSize === 1, 'with batch=1, a batch is always full'),
    checkpointPolicy: (c) => needsCheckpoints(c) ?? needsStableLeader(c),
    checkpointMode: (c) =>
      partialEffectIf(
        c.checkpointMode === 'idle' && usesCoordinatedCheckpoints(c),
        'coordinated checkpoints start immediately, in the background',
      ),
    checkpointWaitMicros: (c) =>
      needsCheckpoints(c) ??
      noEffectIf(c.checkpointMode !== 'idle' && !usesCoordinatedCheckpoints(c), 'only coordinated and idle checkpoints wait'),
    leaseMicros: (c) => partialEffectIf(c.election === 'basic', 'election=basic serves no reads under a lease'),
    // Rule Q4: a follower's lease must end within the leader's lease.
    followerLeaseMicros: (c) =>
      needsStableLeader(c) ??
      partialEffectIf(c.followerLeaseMicros > c.leaseMicros, 'the leader grants no follower lease that is longer than its own lease'),
    readMode: (c) =>
      partialEffectIf(
        c.election === 'basic' && c.readMode !== 'log' && c.readMode !== 'stale',
        'election=basic sends such reads through the log',
      ) ??
      partialEffectIf(
        c.readMode === 'follower-lease' && c.followerLeaseMicros === 0,
        'follower leases are off (follower-lease=0), so the leader serves the reads',
      ),
  },
  switches: {
    'checkpoint-past-chosen': needsCheckpoints,
    'truncate-early': needsCheckpoints,
    'forget-sessions': needsCheckpoints,
    'no-drift-bound': (c) => needsLeases(c) ?? noEffectIf(c.driftPpm === 0, 'the clocks do not drift (drift=0)'),
    'overwrite-lease': needsLeases,
    'lease-below-gap': needsFollowerLeases,
    'forget-lease-holders': needsFollowerLeases,
  },
  messages: {
    PreVote: needsPreVote,
    PreVoteReply: needsPreVote,
    Probe: needsProbes,
    ProbeReply: needsProbes,
    TakeOver: needsStableLeader,
    LeaseRequest: needsFollowerLeases,
    LeaseGrant: needsFollowerLeases,
    CheckpointAt: needsCoordination,
    Truncate: needsCoordination,
    // Rule W2: replicas also report their checkpoints to witnesses.
    CheckpointDone: (c) => (c.witnesses > 0 ? null : needsCoordination(c)),
  },
  conditions: { 'lease-refusal': (c) => (c.followerLeaseMicros > 0 ? null : needsLeases(c)) },
};

export const paxosHelp = perNotation((): ProtocolHelp => ({
  specFile: 'paxos/SPEC.md',
  linkedTerms: `Accept:Accept(?:s|ed)?,${phrase('ballot')},checkpoint,chosen,gap,Prepare,promise:[Pp]romise[sd]?,slot,${phrase('vote')},witness`,
  colorLegend: `color: ${byVocabulary('ballot owner', 'proposer')}`,
  gapAction: 'Make a gap',
  noopsLabel: 'Slots filled with a no-op',
  phaseChanges: 'Prepare is sent, Promise is sent, Accept is sent, or the open slots are chosen',
  electionHint: 'The node asks the others for promises, and must adopt the values that they report.',
  switches: paxosRuleSwitches(),
  checkTitles: paxosCheckTitles(),
  membershipChanges: null,
  colors: `Cells and messages have the color of the node that owns their ${phrase('ballot')}`,
  chosenRowHelp: `the entries that are chosen according to the ${phrase('votes')} on disk`,
  markerDescriptions: {},
  settings: {},
  limitations: PAXOS_LIMITATIONS,
  logRead: `Uses a slot and a round of ${phrase('votes:counted')}, like a write.`,
  lostDisk: `may have made promises or ${phrase('votes')} that are no longer on its disk`,
  earlyReplies: `promises and ${phrase('votes:counted')} are sent before they are on disk`,
  churnCost: 'a command costs at least as much as in Basic Paxos',
}));
