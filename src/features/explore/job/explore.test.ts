// Tests exploration through the worker's message interface.
import { expect, it } from 'vitest';
import { NO_FAULTS } from '../../../core/search/bounds.ts';
import { openScenario } from '../../../core/scenario/open-scenario.ts';
import { titleOnlyAnnotations } from '../../../core/history/run-annotations.ts';
import { writeTrace } from '../../../core/trace/trace-file.ts';
import type { ExploreWorkerMessage, ExploreWorkerRequest } from './explore-types.ts';
import { makeExploreHandler } from './explore.ts';

const opened = openScenario('cluster 3 clients=0\ntimeout n1\nrun until leader n1\ncommand x=1 to n1');
if (!opened.ok) throw new Error(opened.error);
const { header, journal, startEvent: event } = opened.value;
const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip: event }];
const trace = writeTrace(
  { ...titleOnlyAnnotations('One command'), header, branches, journal: new Map([[0, journal]]), current: 0 },
  new Map(),
);
const request = {
  type: 'explore',
  trace,
  branch: 0,
  event,
  bounds: { ...NO_FAULTS, slots: null, states: 10_000 },
  condition: null,
} as const;

function runExploration(
  message: ExploreWorkerRequest,
  onMessage: (reply: ExploreWorkerMessage, send: (m: ExploreWorkerRequest) => void) => void = () => undefined,
): Promise<ExploreWorkerMessage> {
  return new Promise((resolve, reject) => {
    const { receive } = makeExploreHandler({
      post: (reply) => {
        onMessage(reply, receive);
        if (reply.type === 'done' || reply.type === 'refused') resolve(reply);
      },
      now: () => performance.now(),
      sleep: () => new Promise((go) => setImmediate(go)),
      failed: reject,
    });
    receive(message);
  });
}

it('reports which entries can still be chosen, with a history for each', async () => {
  const done = await runExploration(request);
  expect(done).toMatchObject({
    type: 'done',
    frame: { end: 'every', firstSlot: 1, lastSlot: 1, histories: [{ kind: 'chosen', slot: 1, text: 'x=1' }] },
  });
});

it('returns partial results when stopped', async () => {
  const long = { ...request, bounds: { ...request.bounds, candidacies: 2, states: 3_000_000 } };
  const done = await runExploration(long, (reply, send) => reply.type === 'progress' && send({ type: 'stop' }));
  expect(done).toMatchObject({ type: 'done', frame: { end: 'asked' } });
});

it('rejects an invalid condition, bound or trace', async () => {
  expect(await runExploration({ ...request, condition: 'leader of all' })).toMatchObject({ type: 'refused' });
  expect(await runExploration({ ...request, bounds: { ...request.bounds, crashes: 99 } })).toMatchObject({
    error: expect.stringContaining('expected 0 to 15'),
  });
  expect(await runExploration({ ...request, trace: 'nothing' })).toMatchObject({ type: 'refused' });
});
