// In a goal's message pattern, engine version 3 reads unknown words as log entry text, so such goals are rewritten or rejected.
import { expect, it } from 'vitest';
import { runCli } from './testing.ts';

it.each([
  ['in flight 1 any from any to any', '"verdict":"passed"'],
  ['sent Accept 1..99', 'engine 3 supports neither slot ranges'],
])('grades a run of engine 3 by the goal “%s”', async (goal, expected) => {
  const args = ['grade', '-', 'compat/released/engine-3/world-leader-dies.synod', '--json'];
  expect((await runCli(args, `from world:leader-dies\ngoal ${goal}\n`)).out).toContain(expected);
});
