// Tests the what-if worker through its message interface.
import { expect, it } from 'vitest';
import { titleOnlyAnnotations } from '../../../core/history/run-annotations.ts';
import { openScenario } from '../../../core/scenario/open-scenario.ts';
import { writeTrace, readTrace } from '../../../core/trace/trace-file.ts';
import type { WhatIfWorkerMessage, WhatIfWorkerRequest } from './what-if-types.ts';
import { makeWhatIfHandler } from './what-if.ts';

const opened = openScenario(
  'cluster 3 clients=2 seed=3\ntimeout n1\nrun until acknowledged 2\nrun until in flight 1 Accept\ncrash n1\nrun 400ms',
);
if (!opened.ok) throw new Error(opened.error);
const { header, journal, startEvent: tip } = opened.value;
const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip }];
const trace = writeTrace({ ...titleOnlyAnnotations('A crash'), header, branches, journal: new Map([[0, journal]]), current: 0 }, new Map());

type ReplyOf<T extends WhatIfWorkerMessage['type']> = Extract<WhatIfWorkerMessage, { type: T }>;

/** Returns a function that sends a request to a new worker and resolves with its reply. */
function makeClient() {
  let onReply: (message: WhatIfWorkerMessage) => void = () => undefined;
  let fail: (error: unknown) => void = () => undefined;
  const { receive } = makeWhatIfHandler({
    post: (message) => message.type !== 'progress' && onReply(message),
    now: () => performance.now(),
    sleep: () => new Promise((go) => setImmediate(go)),
    failed: (error) => fail(error),
  });
  return <T extends WhatIfWorkerMessage['type']>(message: unknown, type: T): Promise<ReplyOf<T>> =>
    new Promise((resolve, reject) => {
      fail = reject;
      onReply = (reply) => {
        expect(reply).toMatchObject({ type });
        resolve(reply as ReplyOf<T>);
      };
      receive(message as WhatIfWorkerRequest);
    });
}

it('lists the actions, compares the runs and shows both at any time', async () => {
  const send = makeClient();
  const { story } = await send({ type: 'tell', trace, branch: 0 }, 'story');
  expect(story.map((s) => s.act)).toEqual(['Start an election on n1', 'Crash n1, the leader']);
  const { frame } = await send({ type: 'compare', wanted: 'sync=20ms' }, 'ready');
  expect(frame.verdict[0]).toMatch(/\.$/);
  expect(frame.difference!.at).toBeGreaterThan(0);
  const shown = await send({ type: 'show', at: frame.difference!.at }, 'moment');
  expect(shown.frames.map((f) => f.config.syncMicros)).toEqual([1_000, 20_000]);
  const next = await send({ type: 'step', from: shown.at, direction: 1 }, 'moment');
  expect(next.at).toBe(shown.nextAt);
  expect((await send({ type: 'step', from: next.at, direction: -1 }, 'moment')).at).toBe(
    shown.frames.reduce((t, f) => Math.max(t, f.at), 0),
  );
  const end = await send({ type: 'show', at: frame.until * 2 }, 'moment');
  expect(end).toMatchObject({ at: frame.until, nextAt: null });
});

it('exports the alternative run as a trace and the actions as a scenario', async () => {
  const send = makeClient();
  await send({ type: 'tell', trace, branch: 0 }, 'story');
  const scenario = await send({ type: 'write', what: 'scenario' }, 'written');
  expect(openScenario(scenario.text)).toMatchObject({ ok: true, value: { title: 'A crash' } });
  await send({ type: 'compare', wanted: 'window=1' }, 'ready');
  const other = await send({ type: 'write', what: 'trace' }, 'written');
  expect(readTrace(other.text)).toMatchObject({ ok: true, value: { run: { header: { config: { window: 1 } } } } });
});

it('rejects invalid and out-of-order requests', async () => {
  const send = makeClient();
  expect((await send({ type: 'compare', wanted: 'window=1' }, 'refused')).error).toMatch(/expected a run first/);
  await send({ type: 'tell', trace, branch: 0 }, 'story');
  expect((await send({ type: 'compare', wanted: 'window=8' }, 'refused')).error).toMatch(/expected a setting that differs/);
  expect((await send({ type: 'compare', wanted: 'widow=8' }, 'refused')).error).toMatch(/expected an option/);
  expect((await send({ type: 'show', at: 1 }, 'refused')).error).toMatch(/expected a comparison first/);
});
