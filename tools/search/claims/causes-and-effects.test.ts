// Runs in which the usual sentence would be false, or would leave out the cause. The checker confirms the claims of each run.
import '../../../src/protocols/register/all.ts';
import { expect, it } from 'vitest';
import { eachByTier } from '../../../src/base/tier-testing.ts';
import type { ClaimKind } from '../../../src/core/claims/claim.ts';
import { findFault } from './check-claims.ts';
import { checkRun, scenarioToRun, type RunResult } from './check-run.ts';
import { describeEvent } from '../../../src/core/narration/describe.ts';

interface Case {
  /** The lines of a scenario, separated by semicolons. */
  readonly script: string;
  readonly tells: readonly string[];
  readonly omits?: RegExp;
  /** The checker must reject the last claim of this kind with these fields changed. */
  readonly falsified?: readonly [ClaimKind, object];
}

const EVENTS_AFTER_INPUTS = 150;

const withLeader = (options: string): string => `cluster ${options}; timeout n1; run until leader n1; run 100ms`;

const REPEATED_VOTE = `${withLeader('3 exact')}; command x=1 to n1; run until synced 1 everywhere; crash n1; timeout n2; run until leader n2`;
const ONE_VALUE = 'cluster 3 exact one-value=yes proposers=2';
const SLOW_RAFT_VOTE =
  'cluster 3 exact protocol=raft sync=100ms sync.n3=400ms timeout=1s; crash n1; timeout n2; run until sent Vote n3 -> n2';

const removesItself = (protocol: string): string => `${withLeader(`2 exact protocol=${protocol}`)}; reconfigure n2`;
const fallsBehind = (protocol: string): string =>
  `${withLeader(`3 exact protocol=${protocol} checkpoint=3`)}; isolate n3; command k=7 to n1 4 times; run 450ms; heal`;
const LATE_SNAPSHOT = `${fallsBehind('raft')}; delay next InstallSnapshot by 1400ms; run until installed n3; run 1200ms; command k=8`;
const LATE_CHECKPOINT = `${fallsBehind('multi-paxos')}; delay next InstallCheckpoint by 1400ms; run until installed n3; run 1200ms; command k=8`;
const installsSlowly = (protocol: string): string =>
  `cluster 3 protocol=${protocol} checkpoint=8 clients=2 keys=26 serialise=300ms; timeout n1; run until leader n1; crash n3; run 1s; restart n3; run 700ms; command k=1`;

const STOPS_THE_WORLD = `${withLeader('3 exact')}; reconfigure n1 n2 by stop-the-world; run until sent Accept n1 -> n2`;

const CASES: Readonly<Record<string, Case>> = {
  'a membership pause': {
    script: `${STOPS_THE_WORLD}; command x=1 to n1`,
    tells: ['The pause lasted 43 ms'],
    falsified: ['pause-length', { micros: 42_000 }],
  },
  'a membership pause that began before the warm-up': {
    script: `${withLeader('3 exact heartbeat=2ms')}; reconfigure n1 n2 by stop-the-world; run until sent Accept n1 -> n2; stall n2 1s; stall n3 1s; run 1100ms; command x=1 to n1`,
    tells: ['The pause lasted 1.04 s'],
  },
  'an old leader that still reaches a quorum of the new members': {
    script:
      'cluster 5 seed=9 clients=2 think=20ms loss=3%; timeout n1; run until leader n1; add-node; run 50ms; reconfigure n1 n2 n3 n4 n6 by stop-the-world; run 141ms; partition n1 n2 | n3 n4 n5 n6; run 500ms; heal',
    tells: ['There are two leaders'],
    omits: /n1 cannot get a new entry chosen/,
  },
  'a membership pause whose leader crashes': {
    script: `${STOPS_THE_WORLD}; run 15ms; crash n1; restart n1; run 1s; command x=1`,
    tells: ['The change takes effect'],
    omits: /pause lasted/,
  },
  'a crash that loses the second vote for an entry': {
    script: `${REPEATED_VOTE}; crash n2 keeping 0`,
    tells: ['It loses the vote for slot 1 in ballot 2.n2, which was only in the write cache, but keeps x=1 from ballot 1.n1 on disk.'],
    omits: /loses x=1/,
  },
  'a power failure that loses the second vote for an entry': {
    script: `${REPEATED_VOTE}; power failure`,
    tells: ['n2 loses the vote for slot 1 in ballot 2.n2', 'but keeps x=1 from ballot 1.n1'],
  },
  'a crash that loses the second vote for the one value': {
    script: `${ONE_VALUE}; propose n4 tea; run until synced 1 on n3; crash n4; propose n5 milk; run 32500us; crash n1 keeping 0`,
    tells: ['It loses its vote in ballot 1.n5, which it had not synced, but keeps v=tea from ballot 1.n4'],
  },
  'a crash that loses a repeated Raft vote': {
    script: `${SLOW_RAFT_VOTE}; crash n3 keeping 0`,
    tells: ['It loses a repeated term and vote record for term 1', 'but keeps the original on disk'],
    falsified: ['crash', { lost: { entries: [], promised: { round: 1, node: 0 }, checkpoint: 0, includesSynced: false } }],
  },
  'an acknowledged write that one node loses': {
    script: `${withLeader('3 exact')}; set sync.n1=150ms; command c=3; run until acknowledged 1; crash n1 keeping 0`,
    tells: ['It loses c=3', 'c=3 in slot 1 stays chosen: n2 and n3 have it on disk.'],
    falsified: ['still-chosen', { nodes: [1, 2] }],
  },
  'an acknowledged write that one Raft server loses': {
    script: `${withLeader('3 exact protocol=raft')}; set sync.n3=150ms; command c=3; run until acknowledged 1; power failure`,
    tells: ['c=3 at index 2 stays committed: n1 and n2 have it on disk.'],
  },
  'a failed battery that costs nothing': {
    script: `${withLeader('3 clients=0 seed=19 battery=yes')}; command x=1; run 100ms; battery-failure n2; command y=2; run 100ms; crash n2`,
    tells: ['The cache battery had failed on n2, but by chance'],
    falsified: ['battery-outcome', { losesSynced: true }],
  },
  'a run for one value, which has no clients': {
    script: 'cluster 3 one-value=yes proposers=2 sync.n1=5ms; propose n4 tea',
    tells: ['In this run, the fsync of n1', 'A ballot is a round and a node.'],
    omits: /client/,
    falsified: ['conditions', { clients: 2 }],
  },
  'the restarts of an acceptor and a proposer': {
    script: `${ONE_VALUE}; propose n4 tea; run 15ms; crash n1; crash n4; restart n1; restart n4`,
    tells: [
      'n1 has restarted from its disk. It does not know whether',
      'n4 has restarted from its disk. It does not know which value it wanted',
    ],
    falsified: ['restart', { wasProposer: undefined }],
  },
  'two entries that are applied in one slot': {
    script: `${withLeader('5 clients=0 seed=13 break=small-quorum; go on')}; partition n1 n2 | n3 n4 n5; command x=1 to n1; run 600ms; command x=2 to n4; run 300ms; heal`,
    tells: ['The replicas disagree after slot 1: n1 and n2 have x=1, and n5 has x=2.', 'and n3, n4 and n5 have x=2.'],
    falsified: ['diverged', { key: 'y' }],
    omits: /only now/,
  },
  'a repair that comes too late for the messages in flight': {
    script: `${withLeader('3 exact')}; partition n1 | n2 n3; command x=1 to n1; run 12ms; heal`,
    tells: ['The Accept messages that were blocked before this repair will not arrive.', 'x=1 is done'],
    falsified: ['sent-while-blocked', { messages: [] }],
  },
  'the end of a standing loss that has caught one message': {
    script: `${withLeader('3 exact protocol=raft')}; drop every Reply; command x=1 to n1; run 33ms; heal`,
    tells: ['was blocked before this repair, and will not arrive.'],
  },
  'a node that has just installed a checkpoint': {
    script: `${withLeader('3 exact checkpoint=1')}; crash n3; command x=1; run 200ms; restart n3; run until applied 1 on n3; isolate n2; heal; run 50ms; power failure`,
    tells: ['installs', 'have loaded their checkpoints of slot 1'],
    omits: /healed.*behind/,
  },
  'a write on the condition that its key is absent': {
    script: `${withLeader('3 exact')}; command x=1; run 100ms; command x=2 if absent`,
    tells: ['x=2 (if the key is absent) failed, because the key exists'],
  },
  'a gap that the new leader does not fill': {
    script: 'cluster 3 exact break=skip-no-op; holds n2 voted 2 1 k=2; holds n3 voted 2 1 k=2; timeout n2; run 1s; command x=1 to n2',
    tells: [
      'n2 proposes nothing in slot 1',
      'but n2 cannot apply them, because it never fills the gap in slot 1. Your x=1 still has no reply.',
    ],
    falsified: ['gap-skipped', { slots: [2] }],
  },
  'a second vote in one term': {
    script: 'cluster 3 exact protocol=raft break=vote-twice; go on; cut n1 -> n3; cut n3 -> n1; timeout n1; timeout n3',
    tells: ['n2 skips the rule when it votes a second time in term 1, now for n3.'],
    falsified: ['rule-skipped', { action: { type: 'support', isSecondVote: false } }],
  },
  'a reply before the entry is chosen': {
    script: `${withLeader('3 exact break=reply-early; go on')}; partition n1 | n2 n3; command x=1 to n1`,
    tells: ['Invariant violated: n1 answers your x=1, which is not chosen.', 'although the broken rule lets a leader reply anyway'],
    omits: /you#|cannot complete/,
  },
  'a dropped Promise that has a copy': {
    script: 'cluster 3 exact sync=100ms; crash n1; timeout n2; run until sent Promise n3 -> n2; drop Promise n3 -> n2',
    tells: ['But 1 more copy of the Promise from n3 to n2 is still under way.'],
    falsified: ['copies-under-way', { copies: 2 }],
  },
  'a dropped Vote whose copies wait for fsync': {
    script: `${SLOW_RAFT_VOTE}; drop Vote n3 -> n2`,
    tells: ['more copies of the Vote from n3 to n2 are still under way.'],
  },
  'a dropped duplicate in a run for one value': {
    script: `${ONE_VALUE}; propose n4 tea; run 15ms; duplicate Promise n1 -> n4; drop Promise n1 -> n4`,
    tells: ['But 1 more copy of the Promise'],
  },
  'a message that a paused node loses to a partition': {
    script: `${withLeader('3 exact')}; pause n3; command x=1; run 40ms; partition n1 n2 | n3; resume n3`,
    tells: ['messages to it wait in the network', 'The Accept from n1 to n3 is lost on the cut link.'],
    omits: /catches up/,
  },
  'a resumed node that catches up': {
    script: `${withLeader('3 exact')}; pause n3; command x=1; run 100ms; resume n3`,
    tells: ['n3 catches up on what it missed during its pause, up to slot 1.'],
    falsified: ['caught-up-after-pause', { slot: 2 }],
  },
  'an fsync that ends within its step': {
    script: 'cluster 3 one-value=yes proposers=2 sync=100us; propose n4 tea',
    tells: [' waited '],
    falsified: ['reply-sync', { released: [1, 2, 3] }],
  },
  'an entry that is chosen and never applied': {
    script: `${withLeader('3 exact break=apply-past-gap; go on')}; command x=1; run until proposal 1; drop all Accept 1; command x=2`,
    tells: ['is chosen. n1 has skipped slot 1, and does not go back to apply x=1.', 'again, to n2. n1 has skipped slot 1'],
    falsified: ['passed-over', { slot: 2 }],
  },
  'an election that a slow disk loses': {
    script: 'cluster 3 exact sync.n1=150ms; timeout n1; timeout n3',
    tells: ['The disk of n1 has held up its election: n1 must sync ballot 1.n1'],
    omits: /rejects the Prepare/,
    falsified: ['election-unsent', { node: 3 }],
  },
  'a Raft election that a slow disk loses': {
    script: 'cluster 3 exact protocol=raft sync.n1=150ms; timeout n1; timeout n3',
    tells: ['n1 must sync term 1 before it can ask for votes'],
  },
  'a timeout after a power failure': {
    script: `${withLeader('3 exact protocol=raft')}; command x=1; run 15ms; power failure`,
    tells: ['n1 has restarted since you sent it the request'],
    falsified: ['request-orphaned', { cause: 'stepped-down' }],
  },
  'an election timeout behind a partition': {
    script: `${withLeader('3 exact')}; run 100ms; isolate n1`,
    tells: ['n1 is the leader, but a cut link blocked its messages to n3.'],
    falsified: ['leader-unheard', { isLost: false }],
  },
  'a timeout at a candidate': {
    script: 'cluster 3 exact timeout=2s; partition n1 | n2 n3; timeout n1; command x=1 to n1',
    tells: ['again, to n2. n1 is a candidate, not the leader.'],
  },
  'a read that times out at a leader without a quorum': {
    script: `${withLeader('3 exact')}; command x=1; run 100ms; partition n1 | n2 n3; run 200ms; command x? quorum to n1`,
    tells: ['n1 received the read as the leader, but lost its leadership before it could answer.'],
    falsified: ['request-orphaned', { cause: 'stepped-down' }],
  },
  'a timeout at a deposed leader': {
    script: `${withLeader('3 exact protocol=raft')}; partition n1 | n2 n3; command x=1 to n1; timeout n2; run 100ms; heal`,
    tells: ['n1 had added the command to its log, but then lost its leadership.'],
    falsified: ['request-orphaned', { cause: 'restarted' }],
  },
  'an election timeout although a leader runs': {
    script: `${withLeader('3 exact')}; drop every Heartbeat n1 -> n3`,
    tells: ['n1 is the leader, but its Heartbeat to n3 was lost.'],
    falsified: ['leader-unheard', { isLost: false }],
  },
  'pre-votes that an election overtakes': {
    script: `${withLeader('5 clients=0 seed=22 protocol=raft')}; crash n5; command a=1; run 100ms; command b=2; run until committed 3 in fact; crash n1; restart n5; timeout n5`,
    tells: ['voted for n4 in term 3'],
    omits: /says no to the pre-vote/,
  },
  'a request for entries to a crashed node': {
    script: `${withLeader('3 clients=0 seed=14 sync=5ms break=retry-fsync; go on')}; crash n3; fail-sync n2; command x=1; run 100ms; crash n2; crash n1; restart n2; restart n3`,
    tells: ['n3 is behind, and asks n1'],
    omits: /(n3 is behind, and asks n1[^]*){2}/,
  },
  'a write that waits for a slow disk once the quorum needs it': {
    script: `${withLeader('3 exact resend=200ms')}; command x=1; run 100ms; set sync.n2=60ms; command x=2; run 200ms; crash n3; command x=3`,
    tells: ['n3 is down, but the leader has enough replies without n3. n1 had to wait 60 ms for the fsync of n2.'],
    omits: /had to wait[^]*n3 crashes/,
    falsified: ['awaited-fsync', { micros: 59_000 }],
  },
  'a Raft write that waits for the disk of its leader': {
    script: `${withLeader('3 exact protocol=raft resend=200ms')}; set sync.n1=60ms; crash n3; command x=1`,
    tells: ['n1 had to wait 60 ms for its own fsync.'],
  },
  'an election that waits for a slow disk': {
    script: 'cluster 3 exact protocol=raft sync.n2=40ms; crash n3; timeout n1',
    tells: ['n1 and n2 voted for n1 in term 1. n1 had to wait 40 ms for the fsync of n2.'],
  },
  'a pause during an fsync': {
    script: `${withLeader('3 exact sync=5ms resend=1s')}; crash n3; command x=1 to n1; run 22ms; pause n2; run 100ms; resume n2`,
    tells: ['n2 resumes', 'x=1 is done'],
    omits: /for the fsync of n2/,
  },
  'a write that waits for a slow message': {
    script: `${withLeader('3 exact resend=200ms')}; crash n3; command x=1 to n1; delay next Accept n1 -> n2 by 80ms`,
    tells: ['n1 had to wait for the Accept from n1 to n2, which took 90 ms.'],
    falsified: ['awaited-message', { micros: 80_000 }],
  },
  'a lost Promise that reports a vote': {
    script: `${withLeader('3 exact')}; cut n1 -> n2; cut n1 -> n3; command x=1 to n1; run 20ms; timeout n2`,
    tells: ['so n2 may propose anything. n1 voted for x=1 in slot 1, but its Promise is lost on the cut link.'],
    falsified: ['promise-unheard', { missing: { node: 1, reason: 'down' } }],
  },
  'a Promise that a crash prevents': {
    script: `${withLeader('3 exact')}; command x=1 to n1; run until proposal 1; drop all Accept 1; timeout n2; run 11500us; crash n1 keeping 0`,
    tells: ['n1 voted for x=1 in slot 1, but n1 is down.'],
  },
  'a lost Raft vote that the candidate needs': {
    script: 'cluster 3 exact protocol=raft; crash n3; timeout n1; drop next Vote n2 -> n1',
    tells: ['n1 had to ask again, because the Vote from n2 to n1 was lost.'],
    falsified: ['asked-again', { isReply: undefined }],
  },
  'a Raft vote whose loss on a cut link decides the election': {
    script: 'cluster 3 exact protocol=raft; cut n2 -> n1; timeout n1; run 1ms; timeout n3',
    tells: [
      'The Vote from n2 to n1 is lost on the cut link. For the election, n1 can get only 1 of the 2 votes that it needs, unless it tries again.',
    ],
  },
  'a Raft vote whose loss changes nothing': {
    script: 'cluster 3 exact protocol=raft; cut n2 -> n1; timeout n1',
    tells: ['n1 and n3 voted for n1'],
    omits: /is lost/,
  },
  'a delayed Accept for an entry that its receiver has applied': {
    script: `${withLeader('3 exact')}; command x=1 to n1; delay next Accept n1 -> n3 by 300ms`,
    tells: [
      'asks n1 for the chosen entry in slot 1. The Accept for slot 1 to n3 was delayed, and has not arrived.',
      'n3 receives the delayed Accept from n1, but already knows that slot 1 is chosen.',
    ],
    omits: /delayed Accept from n1 and adds/,
    falsified: ['entry-under-way', { slot: 2 }],
  },
  'a delayed AppendEntries that a later one overtakes': {
    script: `${withLeader('3 exact protocol=raft resend=1s')}; command x=1 to n1; delay next AppendEntries n1 -> n3 by 300ms; command y=2 to n1`,
    tells: ['The AppendEntries for index 2 to n3 was delayed, and has not arrived.'],
    falsified: ['entry-under-way', { isHeld: true }],
  },
  'rejections of an election that is over': {
    script: `${withLeader('3 exact sync=5ms')}; timeout n3; run 100ms; timeout n2; run 12ms; timeout n1`,
    tells: ['n1 abandons its election'],
    omits: /rejects the Prepare/,
  },
  'a crash while a new Raft configuration is in flight': {
    script: `${removesItself('raft')}; crash n1`,
    tells: ['At this moment, no possible leader reaches enough nodes', 'n2 is the only member'],
    omits: /no new write can complete/,
    falsified: ['no-quorum', { isProvisional: undefined }],
  },
  'a crash while the end of a window is in flight': {
    script: `${removesItself('multi-paxos')}; run until removed n1; run until sent Heartbeat n1 -> n2; crash n1`,
    tells: ['At this moment, no possible leader reaches enough nodes'],
    omits: /no new write can complete/,
    falsified: ['no-quorum', { isProvisional: undefined }],
  },
  'a crash while the last promise is in flight': {
    script: 'cluster 3 exact quorum1=3 quorum2=1; timeout n1; run until sent Promise n3 -> n1; crash n3',
    tells: ['At this moment, too few nodes are available', 'becomes the leader'],
    omits: /no leader can be elected/,
    falsified: ['no-quorum', { isProvisional: undefined }],
  },
  'a crash of a majority long after a change of the members': {
    script: `${withLeader('3 exact protocol=raft')}; reconfigure n1 n2; run 300ms; crash n3; crash n2`,
    tells: ['so no new write can complete'],
  },
  'a removed leader that crashes before its handover': {
    script: `${removesItself('multi-paxos')}; run until removed n1; crash n1`,
    tells: [
      'removed leader must keep running until the handover ends',
      'n2 has not learned that the change of the members is in effect, so it still needs n1.',
    ],
    omits: /no later quorum/,
    falsified: ['change-unlearned', { removed: [2] }],
  },
  'a Raft server that has missed a removal': {
    script: `${withLeader('4 exact protocol=raft')}; isolate n2; reconfigure n1 n2 n3; run 800ms; heal`,
    tells: ['n2 has not learned that the change of the members is in effect, so it still needs a quorum of the old members.'],
  },
  'a snapshot that is delayed after one was lost': {
    script: LATE_SNAPSHOT,
    tells: [
      'n3 needs entries that n1 has only in that snapshot. The previous InstallSnapshot from n1 to n3 was delayed, and has not arrived.',
      'delayed InstallSnapshot from n1 and ignores it. The snapshot ends at index 3, and n3 has already applied the log up to index 5. n3 keeps its entries after index 3',
    ],
    falsified: ['checkpoint-outdated', { appliedIndex: 3 }],
  },
  'a checkpoint that is delayed after an Accept was lost': {
    script: LATE_CHECKPOINT,
    tells: [
      'slots 1–4. The previous InstallCheckpoint from n1 to n3 was delayed, and has not arrived.',
      'delayed InstallCheckpoint from n1 and ignores it. The checkpoint ends at slot 3, and n3 has already applied the log up to slot 4. n3 keeps',
    ],
    falsified: ['previous-attempt', { fate: 'cut' }],
  },
  'a delayed request that a lease keeps from starting an election': {
    script: `${withLeader('3 exact election=lazy lease=2s')}; crash n1; crash n2; restart n2; run 5ms; command k=7 to n2; delay Request by 20ms`,
    tells: ['n2 receives your delayed Request'],
    omits: /refuses it/,
  },
  'a lease that delays a Raft election': {
    script: `${withLeader('3 exact protocol=raft lease=1500ms')}; crash n1`,
    tells: ['times out, but starts no election, because it has granted a lease that has not expired', 'back has ended'],
  },
  'a Raft server that installs one snapshot after another': {
    script: installsSlowly('raft'),
    tells: ['n1 truncated its log again. n3 cannot catch up as long as that happens during each install.'],
    falsified: ['truncated-during-install', { slot: 1 }],
  },
  'a node that installs one checkpoint after another': {
    script: installsSlowly('multi-paxos'),
    tells: ['n1 truncated its log again. n3 cannot catch up as long as that happens during each install.'],
  },
  'pre-votes without a majority': {
    script: `${withLeader('3 exact protocol=raft pre-vote=yes')}; crash n1; crash n2`,
    tells: ['Pre-vote keeps its term from rising'],
  },
};

eachByTier(
  it,
  { quick: 1, slow: 'all' },
  Object.entries(CASES),
)('explains %s', (_name, { script, tells, omits, falsified }) => {
  const run = scenarioToRun(script.replaceAll('; ', '\n'));
  const { record, explanations, rejected } = checkRun({ ...run, events: run.journal.at(-1)!.event + EVENTS_AFTER_INPUTS });
  const text = explanations.map((explanation) => explanation.text).join('\n');
  expect(rejected.map(({ claim, reason }) => `${claim.kind}: ${reason}`)).toEqual([]);
  for (const phrase of tells) expect(text).toContain(phrase);
  if (omits !== undefined) expect(text).not.toMatch(omits);
  if (falsified === undefined) return;
  const [kind, change] = falsified;
  const { event, claims } = explanations.findLast((explanation) => explanation.claims.some((claim) => claim.kind === kind))!;
  expect(findFault(record, event, { ...claims.find((claim) => claim.kind === kind)!, ...change }, claims)).not.toBeNull();
});

it('describes a repeated Raft vote as a repetition', { tags: ['slow'] }, () => {
  const { record } = checkRun({ ...scenarioToRun(SLOW_RAFT_VOTE.replaceAll('; ', '\n')), events: 15 });
  const votes = record.events.filter(({ actor, written }) => actor === 3 && written.length > 0);
  const [first, second] = votes.map((event) => describeEvent(event, record.stateAfter(event.number + 1)).text);
  expect(first).toContain('votes for n2 in term 1');
  expect(second).toContain('repeats its vote for n2 in term 1, and writes the same record again');
});

const checkScript = (script: string): RunResult => {
  const run = scenarioToRun(script.replaceAll('; ', '\n'));
  return checkRun({ ...run, events: run.journal.at(-1)!.event + 1 });
};

it('rejects a prediction that fails only in a write that the run never sends', { tags: ['slow'] }, () => {
  const { record, explanations } = checkScript(`${removesItself('raft')}; crash n1`);
  const { event, claims } = explanations.find((explanation) => explanation.claims[0]!.kind === 'crash')!;
  const { isProvisional: _, ...prediction } = claims.find((claim) => claim.kind === 'no-quorum')!;
  expect(findFault(record, event, prediction, claims)).toBe('n2 would complete a new write without a further input');
});

it('rejects an earlier loss as the reason for a repeated snapshot', { tags: ['slow'] }, () => {
  const { record, explanations } = checkScript(LATE_SNAPSHOT);
  const [first, repeated] = explanations.filter(({ claims }) => claims[0]!.kind === 'checkpoint-sent');
  const loss = first!.claims.find((claim) => claim.kind === 'entry-missed')!;
  expect(findFault(record, repeated!.event, loss, repeated!.claims)).toMatch(/is a later attempt/);
});

it.each([
  ['a busy', 'stall n2 2s; command k=8'],
  ['a paused', 'pause n2'],
])('blames no earlier loss for a resend whose last attempt waited in %s node that has crashed', { tags: ['slow'] }, (_, wait) => {
  const losses = `cut n1 -> n2; command k=7; run 20ms; heal; ${wait}`;
  const script = `cluster 2 exact blocking-sync=yes check-quorum=no; timeout n1; run until leader n1; run 20ms; ${losses}; run 150ms; crash n2; restart n2; run 200ms; command k=9`;
  const { explanations, rejected } = checkScript(script);
  const resends = explanations.filter(({ claims }) => claims[0]!.kind === 'resend');
  expect(resends.map(({ text }) => text.includes('was lost'))).toEqual([true, false]);
  expect(rejected).toEqual([]);
});

it('describes why a Raft server ignores a late snapshot', { tags: ['slow'] }, () => {
  const { record } = checkScript(LATE_SNAPSHOT);
  const event = record.events.findLast(({ handled }) => handled?.message.type === 'InstallSnapshot')!;
  const { text } = describeEvent(event, record.stateAfter(event.number + 1));
  expect(text).toContain('because it has already committed those entries. It keeps its later entries.');
});

it.each([
  ['multi-paxos', 'Accept'],
  ['raft', 'AppendEntries'],
] as const)('blames a resend in %s on the lost copy, and not on an earlier delayed one', { tags: ['slow'] }, (protocol, type) => {
  const { explanations, rejected } = checkScript(
    `${withLeader(`2 exact protocol=${protocol}`)}; command k=7; delay next ${type} by 900ms; run 20ms; cut n1 -> n2; run 100ms; heal; run 200ms; command k=8`,
  );
  const resend = explanations.findLast(({ claims }) => claims[0]!.kind === 'resend')!;
  expect(resend.text).toContain(`The ${type} to n2 was lost.`);
  expect(rejected).toEqual([]);
});
