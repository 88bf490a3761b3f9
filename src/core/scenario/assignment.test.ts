import { describe, expect, it } from 'vitest';
import { assert } from '../../base/index.ts';
import { ALLOW_WORDS } from './allowed-actions.ts';
import { parseAssignment, printAssignment } from './assignment.ts';
import { isChallengeFileText, parseChallenge } from './challenge.ts';
import { parseCondition } from './condition.ts';
import { describeCondition } from './describe-condition.ts';
import { paxosTerms } from '../../protocols/paxos/terms.ts';

const describeGoal = (goal: string): string => {
  const read = parseCondition(goal);
  return read.ok ? describeCondition(read.value, paxosTerms()) : read.error;
};

describe('an assignment in a bookmark’s text', () => {
  it('round-trips through printing and parsing', () => {
    const assignment = { question: 'Why?\n\nExplain.', goals: ['no-op 8', 'chosen 9 x=4 in fact'], by: 2_500_000 };
    expect(parseAssignment(printAssignment(assignment))).toEqual(assignment);
  });
  it('is null if the text has no goal line', () => {
    for (const text of ['', 'What will the next leader propose?', 'goal of this step: see the gap', 'goals\ngoal', 'by 3s'])
      expect(parseAssignment(text), text).toBeNull();
  });
  it('keeps invalid goal and deadline lines as part of the question', () => {
    expect(parseAssignment('by 3s\ngoal is reached\ngoal leader n3')).toEqual({
      question: 'by 3s\ngoal is reached',
      goals: ['leader n3'],
      by: null,
    });
  });
});

describe('a challenge', () => {
  it('starts from an inline scenario, a built-in scenario or another file', () => {
    const text = 'title Mine\nquestion Why?\n# nobody reads this\ngoal leader n3\nby 2s\nfrom below\ncluster 3\ngoal is not read here\n';
    expect(isChallengeFileText(text)).toBe(true);
    expect(parseChallenge(text, 'c')).toMatchObject({
      ok: true,
      value: {
        title: 'Mine',
        question: 'Why?',
        goals: ['leader n3'],
        by: 2_000_000,
        from: { kind: 'below', text: 'cluster 3\ngoal is not read here', firstLine: 7 },
      },
    });
    expect(parseChallenge('from world:calm\ngoal leader', 'c')).toMatchObject({ value: { from: { kind: 'world', id: 'calm' } } });
    expect(parseChallenge('from a b.txt\ngoal leader', 'c')).toMatchObject({ value: { from: { kind: 'file', name: 'a b.txt' } } });
  });
  it.each([
    ['', ['commands', 'elections', 'crashes', 'partitions', 'messages'], true],
    ['allow loss', ['loss'], true],
    ['allow nothing\nsolvers on', [], undefined],
    ['allow everything\nallow loss\nsolvers on', ALLOW_WORDS, undefined],
    ['allow most\nsolvers on', undefined, undefined],
    ['solvers off\nallow most\nsolvers on', undefined, true],
  ])('with “%s” has the same locks inside a run', (lines, allowed, solversOff) => {
    const parsed = parseChallenge(`goal leader\n${lines}\nfrom world:calm`, 'c');
    assert(parsed.ok, 'the challenge is valid');
    for (const assignment of [parsed.value, parseAssignment(printAssignment(parsed.value))!])
      expect([assignment.allowed, assignment.solversOff]).toEqual([allowed, solversOff]);
  });
  it('of levels has no locks, as in the editor', () => {
    const parsed = parseChallenge('goal level promise', 'c');
    expect(parsed.ok && printAssignment(parsed.value)).toBe('goal level promise');
  });
  it('is rejected with the line number of the error', () => {
    for (const [text, why] of [
      ['from world:calm\ngoal unicorn', /^c, line 2: .*unicorn/],
      ['points 7', /^c, line 1: found points 7/],
      ['goal leader', /has no from line/],
      ['goal leader\nallow most\nallow rules\nfrom world:calm', /“allow most” and another allow line/],
    ] as const)
      expect(parseChallenge(text, 'c')).toMatchObject({ ok: false, error: expect.stringMatching(why) });
    expect(isChallengeFileText('title A world\ncluster 3\nrun until leader')).toBe(false);
  });
});

describe('a goal as a sentence', () => {
  it.each([
    ['leader n3', 'n3 leads'],
    ['no-op 8', 'A running node knows that slot 8 is filled with a no-op'],
    ['up n5 and applied 9 everywhere', 'n5 is up, and at the same time every running node has applied slot 9'],
    ['chosen 2 x=4 in fact', 'x=4 is chosen in slot 2'],
    ['chosen 2 no-op on n2', 'n2 knows that a no-op is chosen in slot 2'],
    ['voted 14 3.n1 x=4 on n2', 'n2 has voted for x=4 in slot 14, in ballot 3.n1'],
    ['synced 14 everywhere', 'Every running node has voted in slot 14, and the vote is on its disk'],
    ['election n2', 'n2 is elected'],
    ['installed n3', 'n3 installs a checkpoint from another node'],
    ['leader n1 and leader n3 and open 1', 'n1 leads, n3 leads and a leader has at least 1 open slot, all at the same time'],
    ['unknown', 'A client does not know the outcome of its command'],
    ['unknown you', 'Your client does not know the outcome of its command'],
    ['arrival Accept 14 n1 -> n3', 'A message “Accept 14 n1 -> n3” arrives'],
    ['adoption 3', 'A node adopts a reported value in slot 3'],
  ])('%s', (goal, sentence) => expect(describeGoal(goal)).toBe(sentence));
});

it('keeps a hint with a line separator out of the question', () => {
  expect(parseAssignment('Why?\n\ngoal leader n2\nhint Look\u2028twice.')).toMatchObject({ question: 'Why?', hints: ['Look\u2028twice.'] });
});
