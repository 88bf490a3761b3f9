// The host of engine 3 replies first, and sends what changed only when the page has painted. The page relies on the opposite order.
import type { Engine, Host } from '../engines/engine.ts';
import { QUIET } from './host.ts';
import type { FromWorker, ToWorker } from './protocol.ts';

/** Wraps a host so that each reply is held until the latest frame has been sent. */
export function repliesLast(engine: Pick<Engine, 'makeHost'>, deps: Parameters<Engine['makeHost']>[0]): Host {
  const asked = new Set<number>();
  const held = new Map<number, FromWorker>();
  const post = (message: FromWorker): void => {
    if (message.type !== 'reply') return deps.post(message);
    const { id } = message;
    if (asked.delete(id)) {
      held.set(id, message);
      // `painted` releases the frame. The held reply is sent in place of the reply to `painted`.
      queueMicrotask(() => host.receive({ type: 'painted', id }));
      return;
    }
    deps.post(held.get(id) ?? message);
    held.delete(id);
  };
  const host = engine.makeHost({ ...deps, post: (message) => post(message as FromWorker) });
  return {
    receive: (message) => {
      const { type, id } = (message ?? {}) as Partial<ToWorker>;
      if (type !== undefined && id !== undefined && !QUIET.includes(type)) asked.add(id);
      host.receive(message);
    },
  };
}
