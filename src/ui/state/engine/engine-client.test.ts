import { afterEach, describe, expect, it, vi } from 'vitest';
import type { EngineWorkerMessage, EngineRequestMessage } from '../../../runtime/host/protocol.ts';
import { EngineClient, EngineLostError, RequestRejectedError, type WorkerLike } from './engine-client.ts';

/** A fake worker whose replies are sent by the test. */
class FakeWorker implements WorkerLike {
  readonly received: EngineRequestMessage[] = [];
  terminated = false;
  onmessage: ((event: MessageEvent<EngineWorkerMessage>) => void) | null = null;
  onerror: ((event: ErrorEvent) => void) | null = null;
  postMessage(message: EngineRequestMessage): void {
    this.received.push(message);
  }
  terminate(): void {
    this.terminated = true;
  }
  emit(message: EngineWorkerMessage): void {
    this.onmessage?.({ data: message } as MessageEvent<EngineWorkerMessage>);
  }
  reply(type: EngineRequestMessage['type'], value: unknown = null): void {
    const request = this.received.findLast((m) => m.type === type)!;
    this.emit({ type: 'reply', id: request.id, ok: true, value } as EngineWorkerMessage);
  }
}

const START = { fallback: { title: 'Five nodes at work', scenario: '' } };

function setUp() {
  vi.useFakeTimers();
  const workers: FakeWorker[] = [];
  const states: string[] = [];
  const delivered: string[] = [];
  const onReady = vi.fn();
  const engine = new EngineClient();
  const begun = engine.begin(
    () => {
      workers.push(new FakeWorker());
      return workers.at(-1)!;
    },
    {
      onMessage: ({ type }) => delivered.push(type),
      onUnavailable: (state) => states.push(state),
      onReady: (readiness) => {
        states.push(readiness.followsLoss ? 'restarted' : 'ready');
        onReady(readiness);
      },
      onBusyChange: (isBusy) => states.push(isBusy ? 'busy' : 'not busy'),
    },
    () => START,
  );
  return { engine, wires: workers, states, begun, delivered, onReady };
}

async function setUpReady() {
  const fixture = setUp();
  fixture.wires[0]!.reply('start');
  await fixture.begun;
  fixture.states.length = 0;
  return fixture;
}

async function finishStart(worker: FakeWorker): Promise<void> {
  worker.reply('start');
  await vi.advanceTimersByTimeAsync(0);
}

const fail = (worker: FakeWorker): void => worker.onerror?.({ preventDefault: () => undefined, message: 'out of memory' } as ErrorEvent);

const CRASH = { input: { kind: 'crash', node: 1 } } as const;

afterEach(() => vi.useRealTimers());

describe('EngineClient', () => {
  it('starts the worker with the fallback and becomes ready on its reply', async () => {
    const { engine, wires: workers, states, begun } = setUp();
    expect(workers[0]!.received[0]).toMatchObject({ type: 'start', ...START });
    workers[0]!.reply('start');
    await begun;
    expect(states).toEqual(['starting', 'ready']);
    engine.end();
  });

  it('holds back a run until its frame arrives, but not a run that comes alone', async () => {
    const { engine, wires: workers, begun, delivered } = setUp();
    workers[0]!.reply('start');
    await begun;
    workers[0]!.emit({ type: 'run', precedesFrame: true } as EngineWorkerMessage);
    expect(delivered).toEqual([]);
    workers[0]!.emit({ type: 'frame' } as EngineWorkerMessage);
    workers[0]!.emit({ type: 'run', precedesFrame: false } as EngineWorkerMessage);
    expect(delivered).toEqual(['run', 'frame', 'run']);
    engine.end();
  });

  it("matches out-of-order replies by ID, and rejects with the worker's error message", async () => {
    const { engine, wires: workers, begun } = setUp();
    workers[0]!.reply('start');
    await begun;
    const undo = engine.request('undo');
    const seek = engine.request('seek', { event: -1 });
    const [undoId, seekId] = workers[0]!.received.slice(-2).map((m) => m.id);
    workers[0]!.emit({ type: 'reply', id: seekId!, ok: false, error: 'Event -1 is not in the run; expected 0 to 12.' });
    workers[0]!.emit({ type: 'reply', id: undoId!, ok: true, value: { undone: 'n1 crashed' } });
    await expect(seek).rejects.toEqual(new RequestRejectedError('Event -1 is not in the run; expected 0 to 12.'));
    await expect(undo).resolves.toEqual({ undone: 'n1 crashed' });
    engine.end();
  });

  it('reports a worker as busy six seconds after a request, and waits for its reply', async () => {
    const { engine, wires: workers, states } = await setUpReady();
    await vi.advanceTimersByTimeAsync(3000);
    const action = engine.request('input', CRASH);
    await vi.advanceTimersByTimeAsync(5000);
    expect(states).toEqual([]);
    await vi.advanceTimersByTimeAsync(84_000);
    expect(states).toEqual(['busy']);
    workers[0]!.reply('input', { forked: null });
    await expect(action).resolves.toEqual({ forked: null });
    engine.restartIfBusy();
    expect([states, workers.length]).toEqual([['busy', 'not busy'], 1]);
    engine.end();
  });

  it('replaces a worker that was killed while idle after 90 seconds, and resumes the stored run', async () => {
    const { engine, wires: workers, states, onReady } = await setUpReady();
    await vi.advanceTimersByTimeAsync(94_000);
    expect(workers[0]!.terminated).toBe(true);
    expect(workers[1]!.received[0]).toMatchObject({ type: 'start', ...START });
    await finishStart(workers[1]!);
    expect(states).toEqual(['busy', 'not busy', 'lost', 'restarted']);
    expect(onReady).toHaveBeenLastCalledWith({ followsLoss: true, hasInterruptedAction: false, mayResume: true });
    engine.end();
  });

  it('reports an action that a restart interrupts once, and does not send it again', async () => {
    const { engine, wires: workers, onReady } = await setUpReady();
    const rejected = expect(engine.request('input', CRASH)).rejects.toBeInstanceOf(EngineLostError);
    await vi.advanceTimersByTimeAsync(6000);
    engine.restartIfBusy();
    await rejected;
    await finishStart(workers[1]!);
    expect(workers[1]!.received.map(({ type }) => type)).toEqual(['start']);
    expect(onReady).toHaveBeenLastCalledWith({ followsLoss: true, hasInterruptedAction: true, mayResume: false });
    fail(workers[1]!);
    await finishStart(workers[2]!);
    expect(onReady).toHaveBeenLastCalledWith(expect.objectContaining({ hasInterruptedAction: false }));
    engine.end();
  });

  it('refuses and reports an action during a recovery, but passes on a query', async () => {
    const { engine, wires: workers, onReady } = await setUpReady();
    fail(workers[0]!);
    await expect(engine.request('input', CRASH)).rejects.toBeInstanceOf(EngineLostError);
    engine.request('trend').catch(() => undefined);
    await finishStart(workers[1]!);
    expect(workers[1]!.received.map(({ type }) => type)).toEqual(['start', 'trend']);
    expect(onReady).toHaveBeenLastCalledWith(expect.objectContaining({ hasInterruptedAction: true }));
    engine.end();
  });

  it('does not resume playback after an unanswered pause', async () => {
    const { engine, wires: workers, onReady } = await setUpReady();
    engine.request('pause').catch(() => undefined);
    fail(workers[0]!);
    await finishStart(workers[1]!);
    expect(onReady).toHaveBeenLastCalledWith({ followsLoss: true, hasInterruptedAction: false, mayResume: false });
    engine.end();
  });

  it('does not resume playback after a second loss in a row', async () => {
    const { engine, wires: workers, onReady } = await setUpReady();
    fail(workers[0]!);
    await finishStart(workers[1]!);
    await vi.advanceTimersByTimeAsync(94_000);
    await finishStart(workers[2]!);
    expect(onReady).toHaveBeenLastCalledWith({ followsLoss: true, hasInterruptedAction: false, mayResume: false });
    engine.end();
  });

  it('does not report a slow start as busy, and gives it up after 90 seconds', async () => {
    const { engine, wires: workers, states, begun } = setUp();
    begun.catch(() => undefined);
    await vi.advanceTimersByTimeAsync(90_000);
    expect([states, workers.length]).toEqual([['starting', 'stopped'], 1]);
    engine.end();
  });

  it('stops after repeated crashes, and can be restarted manually', async () => {
    const { engine, wires: workers, states, begun } = setUp();
    begun.catch(() => undefined);
    for (let i = 0; i < 4; i++) {
      fail(workers.at(-1)!);
      await vi.advanceTimersByTimeAsync(0);
    }
    expect(states.at(-1)).toBe('stopped');
    expect(workers).toHaveLength(4);
    const again = engine.restart();
    workers.at(-1)!.reply('start');
    await again;
    expect(states.at(-1)).toBe('ready');
    engine.end();
  });

  it('kills the worker on a restart and passes its options only to the next worker', async () => {
    const { engine, wires: workers, begun } = setUp();
    workers[0]!.reply('start');
    await begun;
    const restarted = engine.restart({ take: true });
    expect(workers[0]!.terminated).toBe(true);
    expect(workers[1]!.received[0]).toMatchObject({ type: 'start', take: true });
    workers[1]!.reply('start');
    await restarted;
    fail(workers[1]!);
    expect(workers[2]!.received[0]).not.toHaveProperty('take');
    engine.end();
  });
});
