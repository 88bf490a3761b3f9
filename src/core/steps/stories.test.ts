// What the steps say about runs in which an easy explanation would be wrong. `tools/search/claims` checks that every claim is true.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../base/tier-testing.ts';
import type { Step } from '../view/board/step.ts';
import { openSteppedScenario } from './testing.ts';

const MAX_STEPS = 120;
const stepsByStory: Record<string, Step[]> = {};
const stepsOf = (name: string): Step[] =>
  (stepsByStory[name] ??= openSteppedScenario(readFileSync(new URL(`testdata/${name}.txt`, import.meta.url), 'utf8')).index.after(
    { event: 0, index: 0 },
    MAX_STEPS,
  ));
const textOf = (steps: readonly Step[]): string => steps.map((s) => [s.headline, ...s.sentences].join(' ')).join('\n');

/** Each run's text must contain `tells` in this order, and must not match `omits`. */
const STORIES: Record<string, { tells: string[]; omits?: RegExp }> = {
  'basic-paxos': { tells: ['This run uses Basic Paxos', 'n1 gives up ballot 1.n1'], omits: /heartbeats|not the leader/ },
  'duplicate-replies': {
    tells: [
      'duplicated Promise from n2 and ignores it. n1 already has this reply from n2, and each node counts only once',
      'duplicated Accepted from n2 and ignores it. n1 already has this reply from n2',
      'An earlier Reply has already given you the result',
      'n1 already knows that slot 1 is chosen',
    ],
  },
  'granted-lease': {
    tells: ['does not, because it has granted a lease', 'n3 says no to the pre-vote of n2, because it has granted a lease'],
    omits: /may have granted/,
  },
  'learner-behind': { tells: ['is close enough to its own. n4 has 3 of the 5 entries', 'n4 catches up'], omits: /has caught up/ },
  'prepare-new-members': {
    tells: [
      'n4 has every entry',
      'n1 sends Prepare to n4 and n5, although it already leads',
      'n1 has promises from a quorum of n2, n4 and n5',
    ],
  },
  'raft-no-op-first': {
    tells: ['a no-op at index 1 is committed, and applies it.\n', 'have acknowledged index 2. The quorum of any later'],
  },
  'raft-returning-node': {
    tells: [
      'RequestVote messages, from n1 to n4, and from n2 to n3.',
      'n2 does not vote for n1',
      'n3 times out and starts an election in term 2. n2 is also a candidate',
      'n4 raised its term while it was cut off, and now deposes n2',
      'Pre-vote is off',
    ],
    omits: /term 2\. n1 is also|n4 is also a candidate|term 5\. Each node waits/,
  },
  'rejected-accept': {
    tells: [
      'The promises report no votes, so n1 may propose anything.',
      'n1 steps down',
      'Its Promise reports its vote in slot 1: x=red.',
      'n2 promises n3 to reject anything below ballot 2.n3. Its Promise reports no votes.',
      'n2 rejects the Accept of n1, because it has promised the higher ballot 2.n3.',
      'n2 and n3 have now rejected this Accept',
    ],
    omits: /each command needs/,
  },
  'rejected-prepare': { tells: ['n2 rejects the Prepare of n5, because it has promised ballot 3.n1.', 'have now rejected this Prepare'] },
  'returning-node': { tells: ['n4 raised its ballot while it was cut off, and now deposes n3', 'Pre-vote is off'], omits: /deposes n1/ },
  'routine-writes': { tells: ['n1 proposes a=1', 'You sent b=2 to n1. It is chosen in slot 2'], omits: /proposes [bcd]=/ },
  'several-adoptions': { tells: ['n5 reported c=3', 'reported d=4', 'd=4 in slot 4 is already chosen, and c=3 in slot 3 is not.'] },
  'flexible-quorums': {
    tells: ['a Phase 2 quorum (2 of the 6 members)', 'for a Phase 1 quorum (5 of the 6 members), so no leader'],
    omits: /majority/,
  },
  'late-promise': { tells: ['n3 adopts y=2 in slot 1.', 'The promise of n2 arrives only now, after the election'] },
  'loss-before-a-cut': { tells: ['send b=2 again, to n2.', 'The Accept messages to n3 and n4 were lost.'], omits: /n3 cannot reply/ },
  'lost-disk': { tells: ['n2 takes no part because of its disk'], omits: /n2 is down/ },
  'paused-behind-a-cut': {
    tells: ['The Accept to n3 was lost, and the links to n4 and n5 are cut.'],
    omits: /and n4 is paused|That is safe/,
  },
  'raft-deleted-suffix': { tells: ['n2 also deletes the entry after it', 'n1 also deletes the entry after it'] },
  duel: { tells: ['n1 is told to start an election in ballot 2.n1.', 'n1 abandons its election'], omits: /2\.n1\.[^]*n1 sends Prepare/ },
  'gap-from-slow-disks': {
    tells: ['takes about 140 ms instead of 41 ms', 'cannot apply it before slot 4', 'n1 and n3 are waiting for fsync, and n5 is down.'],
    omits: /was lost/,
  },
  'lease-wait': {
    tells: ['Slot 2 has its quorum, but n1 waits for n3.', 'lease for which n1 was waiting has expired'],
    omits: /that it needs/,
  },
  'lost-quorum': {
    tells: [
      'n5 crashes. Too few nodes are available for a majority',
      'cannot complete a write',
      'x=9 is done, after 2.33 s and 4 timeouts',
    ],
    omits: /livelock/,
  },
  'lost-reply-and-pause': {
    tells: [
      'send x=1 again, to n2. The Reply from n1 was lost.',
      'sends the stored reply',
      'x=1 is done',
      'n1 does not know that n2 leads',
    ],
  },
  'new-members': {
    tells: ['takes effect at slot 9', 'n1, n2 and n3 still decide', 'from slot 9 on', 'n2 learns that it is no longer a member'],
  },
  'old-promise': { tells: ['n1 ignores a promise from n2 for its earlier ballot 1.n1.'] },
  'partition-old-leader': {
    tells: [
      'You send x=2 to n1. The leader n1 can get acknowledgments only from itself and n2',
      'There are two leaders: n1 in ballot 1.n1, and n5 in ballot 2.n5. That is safe',
    ],
  },
  'raft-any-log': {
    tells: ['n3 appends a no-op at index 2', 'But x=1 is already committed at index 2.', 'You were told that x=1 is done'],
  },
  'raft-joint-majority': {
    tells: [
      'n1 and n3 are a majority of n1, n2 and n3, and n3 and n5 are a majority of n3, n4 and n5',
      'new configuration at index 4 is committed',
      'starts to transfer',
    ],
  },
  'raft-split-vote': { tells: ['The vote splits 2 to 2, so term 1 has no leader.'], omits: /lease/ },
  'reply-during-repair': { tells: ['x=2 in slot 2 is chosen', 'x=2 is done', 'in slots 3 and 4 are chosen', 'z=4 is done'] },
  'stale-read': { tells: ['that x is 1, after 19.6 ms. That is stale: your x=2 had been acknowledged'] },
  'stored-reply': {
    tells: ['send r=4 (if the key has version 1) again', 'n2 has already applied your r=4', 'r=4 (if the key has version 1) is done'],
  },
  'two-proposals': { tells: ['n3 proposes y=2 in slot 1', 'x=1 in slot 2 is chosen'], omits: /n[23] writes x=1/ },
  'vote-before-fsync': {
    tells: ['At this moment, that entry is not chosen.', 'that it had already counted', 'You were told that x=1 is done'],
    omits: /n1 sent Accepted/,
  },
};

eachByTier(
  describe,
  { quick: 3, slow: 'all' },
  Object.entries(STORIES),
)('the run %s', (name, { tells, omits }) => {
  it('is explained, and ends with a summary or a violation', { tags: ['slow'] }, () => {
    const steps = stepsOf(name);
    const text = textOf(steps);
    tells.reduce((rest, phrase) => {
      expect(rest).toContain(phrase);
      return rest.slice(rest.indexOf(phrase));
    }, text);
    if (omits !== undefined) expect(text).not.toMatch(omits);
    expect(steps.filter((s) => s.kind === 'summary' || s.kind === 'violation')).toEqual([steps.findLast((s) => s.kind !== 'harm')]);
  });
});

/** For each step of a run, whether earlier steps have had all of these texts, apart from names and numbers. */
function findRepeats(name: string, textsOf: (step: Step) => readonly string[]): boolean[] {
  const toPattern = (text: string): string => text.replace(/\w+=\w+|n\d+|[\d.–]+/g, '#').replace(/#(, #)*( and #)?/g, '#');
  const seen = new Set<string>();
  return stepsOf(name).map((step) => {
    const patterns = textsOf(step).map(toPattern);
    const isRepeat = patterns.length > 0 && patterns.every((pattern) => seen.has(pattern));
    for (const pattern of patterns) seen.add(pattern);
    return isRepeat;
  });
}

describe('repetition', () => {
  const explanationOf = ({ sentences }: Step): readonly string[] => sentences;
  const wholeTextOf = ({ headline, sentences }: Step): readonly string[] => [headline, ...sentences];

  it.each([
    ['the explanation', 10, explanationOf],
    ['the whole text', 28, wholeTextOf],
  ])('of %s affects under %d percent of the steps', { tags: ['slow'] }, (_part, percent, textsOf) => {
    const repeats = Object.keys(STORIES).flatMap((name) => findRepeats(name, textsOf));
    expect((100 * repeats.filter(Boolean).length) / repeats.length).toBeLessThan(percent);
  });

  it('costs one step for each further routine write', () => {
    expect(findRepeats('routine-writes', wholeTextOf).filter(Boolean)).toHaveLength(2);
  });
});
