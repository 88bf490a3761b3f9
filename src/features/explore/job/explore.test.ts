// Tests exploration through the worker's message interface.
import { expect, it } from 'vitest';
import { NO_FAULTS } from '../../../core/search/bounds.ts';
import { openScenario } from '../../../core/scenario/open-scenario.ts';
import { onlyTitle } from '../../../core/history/about.ts';
import { writeTrace } from '../../../core/trace/trace-file.ts';
import type { FromExplore, ToExplore } from './explore-protocol.ts';
import { makeExplore } from './explore.ts';

const opened = openScenario('cluster 3 clients=0\ntimeout n1\nrun until leader n1\ncommand x=1 to n1');
if (!opened.ok) throw new Error(opened.error);
const { header, journal, startEvent: event } = opened.value;
const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip: event }];
const trace = writeTrace({ ...onlyTitle('One command'), header, branches, journal: new Map([[0, journal]]), current: 0 }, new Map());
const request = {
  type: 'explore',
  trace,
  branch: 0,
  event,
  bounds: { ...NO_FAULTS, slots: null, states: 10_000 },
  condition: null,
} as const;

function ask(message: ToExplore, then: (heard: FromExplore, send: (m: ToExplore) => void) => void = () => undefined): Promise<FromExplore> {
  return new Promise((resolve, reject) => {
    const { receive } = makeExplore({
      post: (heard) => {
        then(heard, receive);
        if (heard.type === 'done' || heard.type === 'refused') resolve(heard);
      },
      now: () => performance.now(),
      sleep: () => new Promise((go) => setImmediate(go)),
      failed: reject,
    });
    receive(message);
  });
}

it('reports which entries can still be chosen, with a history for each', async () => {
  const done = await ask(request);
  expect(done).toMatchObject({
    type: 'done',
    frame: { end: 'every', firstSlot: 1, lastSlot: 1, histories: [{ kind: 'chosen', slot: 1, text: 'x=1' }] },
  });
});

it('returns partial results when stopped', async () => {
  const long = { ...request, bounds: { ...request.bounds, candidacies: 2, states: 3_000_000 } };
  const done = await ask(long, (heard, send) => heard.type === 'progress' && send({ type: 'stop' }));
  expect(done).toMatchObject({ type: 'done', frame: { end: 'asked' } });
});

it('rejects an invalid condition, bound or trace', async () => {
  expect(await ask({ ...request, condition: 'leader of all' })).toMatchObject({ type: 'refused' });
  expect(await ask({ ...request, bounds: { ...request.bounds, crashes: 99 } })).toMatchObject({
    error: expect.stringContaining('expected 0 to 15'),
  });
  expect(await ask({ ...request, trace: 'nothing' })).toMatchObject({ type: 'refused' });
});
