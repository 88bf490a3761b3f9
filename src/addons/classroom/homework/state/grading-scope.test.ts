import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { CONFIG_FIELDS } from '../../../../core/sim/config/fields.ts';
import { withStamp } from '../../../../core/trace/document-stamp.ts';
import { readTrace, writeTrace } from '../../../../core/trace/trace-file.ts';
import { TRACE_FILE_VERSION } from '../../../../core/trace/version.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import { makeTestJobContext } from '../../../../runtime/jobs/testing.ts';
import { readChallengeStartState } from '../../../../runtime/traces/grade.ts';
import { gradeClass, type GradingCriteria, type GradingUpdate } from '../job/grading.ts';
import { startKeyOf } from '../model/start-key.ts';
import { taskKeyOf } from './grading-scope.ts';

const readReleased = (name: string): string => readFileSync(`e2e/releases/testdata/0.6.0/received/${name}.synod`, 'utf8');

function readStamped(name: string, id: string | undefined): string {
  const { run, digests } = unwrapOrReject(readTrace(readReleased(name)));
  return withStamp(writeTrace(run, digests), id === undefined ? undefined : { id, editor: 'e', revision: 1 });
}

async function findAssignment(assignment: string | null, texts: readonly string[] = []): Promise<GradingCriteria> {
  const { context, progress } = makeTestJobContext<GradingUpdate>();
  await gradeClass({ assignment, submissionFiles: texts.map((text, id) => ({ id, name: `${id}`, text, student: `s${id}` })) }, context);
  return progress.find((update) => update.type === 'assignment')!.assignment;
}

it('gives an assignment without a stamp the key that release 0.6.0 has stored', async () => {
  expect(taskKeyOf(await findAssignment(readReleased('assignment')))).toBe('0de7a1dcc1cedc');
});

it('ignores a setting of a later release, unless the start uses it', () => {
  const start = readChallengeStartState(readReleased('assignment'));
  const keyWith = (settings: object): string =>
    startKeyOf({ ...start, header: { ...start.header, config: { ...start.header.config, ...settings } } });
  const before = keyWith({});
  Object.assign(CONFIG_FIELDS, { newSetting: { initial: true, added: { version: TRACE_FILE_VERSION + 1, before: false } } });
  onTestFinished(() => void Reflect.deleteProperty(CONFIG_FIELDS, 'newSetting'));
  expect(keyWith({ newSetting: false })).toBe(before);
  expect(keyWith({ newSetting: true })).not.toBe(before);
});

it('takes the document ID of the teacher’s file, even if it has none', async () => {
  const submissions = [readStamped('submission-ada', 'a')];
  expect((await findAssignment(readStamped('assignment', 'b'), submissions)).documentId).toBe('b');
  expect((await findAssignment(readReleased('assignment'), submissions)).documentId).toBeUndefined();
});

it.each([
  [['b', 'a', 'a'], 'a'],
  [['a', undefined, undefined], undefined],
  [['a', 'b'], undefined],
])('without that file, takes the most common document ID of the submissions: %j', async (ids, expected) => {
  const submissions = ids.map((id) => readStamped('submission-ada', id));
  expect((await findAssignment(null, submissions)).documentId).toBe(expected);
});
