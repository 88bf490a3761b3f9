import { expect, test } from 'vitest';
import { MAX_TEXT_FILE_BYTES } from '../base/index.ts';
import { runCli } from './testing.ts';

const HISTORY = '{:process 0, :type :invoke, :f :read, :value nil}\n';
const CHALLENGE = 'title A\ngoal leader\nfrom world:calm\n';
const TABLE = 'Node,1\nS1,1\nS2,1\nS3,1\n';
const BACKUP = '{"format":"synod-backup","version":1}\n';
const TRACE = '{"format":"synod-trace"}\n';

test.each([
  ['check -', 'title A run\ncluster 3\n', 3, 'is a scenario; expected'],
  ['check -', '', 3, 'is empty; expected event lines'],
  [
    'show -',
    HISTORY,
    3,
    'is a client history; expected a saved run, a scenario or a lecture with parts. Check it on the command line with “synod check”.',
  ],
  ['show -', '{"event":{"name":"BecomeLeader"}}\n', 3, 'was not recognized'],
  ['check -', 'a\0b\0', 3, 'is not UTF-8 text'],
  ['run -', '{"format":"synod-events"}\n', 3, 'is a file of event lines'],
  ['table -', HISTORY, 3, 'is a client history'],
  ['run -', TRACE, 3, 'is a saved run; expected a scenario.'],
  ['verify -', BACKUP, 3, 'is a backup'],
  ['export - --format csv', CHALLENGE, 3, 'is an assignment'],
  ['export - --format csv', 'start\na {"a":1}\n', 3, '“synod export --format svg”'],
  ['grade - world:calm', TABLE, 3, 'looks like a table of logs'],
  ['handout worksheet -', CHALLENGE, 3, 'is an assignment; expected a lesson.'],
  ['lesson -', CHALLENGE, 1, 'is an assignment; expected a lesson.'],
  ['check -', CHALLENGE, 3, 'is an assignment'],
  ['check -', TRACE, 3, '“--format events”'],
  ['check -', TABLE, 3, '“synod table”'],
])('%s names a file of another kind: %j', async (command, input, code, message) => {
  const result = await runCli(command.split(' '), input);
  expect(result.out + result.err).toContain(message);
  expect(result.code).toBe(code);
});

test.each([
  ['run -', `cluster 3\n${'run 1ms\n'.repeat(30_000)}`, 'expected at most 200,000 for a scenario.'],
  ['grade - world:calm', `from world:calm\n${'goal leader\n'.repeat(20_000)}`, 'expected at most 200,000 characters before “from below”.'],
  ['grade - world:calm', `from world:calm\n${'goal leader\n'.repeat(40_000)}`, 'expected at most 400,000 for an assignment'],
  ['grade - world:calm', `${'hint Wait.\n'.repeat(20_000)}${CHALLENGE}`, 'expected at most 200,000 characters before “from below”.'],
  ['grade - world:calm', `title A\n${'about B\n'.repeat(30_000)}${CHALLENGE}`, 'expected at most 200,000 characters before “from below”.'],
  ['show -', HISTORY.repeat(5_000), 'is a client history'],
])('%s refuses a long file, and names its limit or its kind: %#', async (command, input, message) => {
  expect(await runCli(command.split(' '), input)).toMatchObject({ code: 3, err: expect.stringContaining(message) as string });
});

test('check refuses a line that is just over its limit', { tags: ['slow'] }, async () => {
  const result = await runCli(['check', '-'], `{"format":"synod-events","x":"${'a'.repeat(MAX_TEXT_FILE_BYTES)}"}\n`);
  expect(result).toMatchObject({ code: 3, err: expect.stringContaining('a line longer than the limit of 64,000,000') as string });
});

test('lesson reports a file that is too long as an error in the lesson', { tags: ['slow'] }, async () => {
  expect(await runCli(['lesson', '-'], 'Some words.\n'.repeat(30_000))).toMatchObject({
    code: 1,
    out: expect.stringContaining('expected at most 200000') as string,
  });
});
