// Engine 3's host sends a reply before the state update that it caused. The page needs the update first.
import type { SimulatorEngine, EngineDeps, EngineHost } from '../engines/engine.ts';
import { PLAYBACK_REQUESTS } from './host.ts';
import type { EngineWorkerMessage, EngineRequestMessage } from './protocol.ts';

/** Wraps a host so that each reply is held until the latest frame has been sent. */
export function withDeferredReplies(engine: Pick<SimulatorEngine, 'makeHost'>, deps: EngineDeps): EngineHost {
  const pending = new Set<number>();
  const held = new Map<number, EngineWorkerMessage>();
  const post = (message: EngineWorkerMessage): void => {
    if (message.type !== 'reply') return deps.post(message);
    const { id } = message;
    if (pending.delete(id)) {
      held.set(id, message);
      // A synthetic `painted` request makes the engine send its state update. The deferred reply then replaces that request's reply.
      queueMicrotask(() => host.receive({ type: 'painted', id }));
      return;
    }
    deps.post(held.get(id) ?? message);
    held.delete(id);
  };
  const host = engine.makeHost({ ...deps, post: (message) => post(message as EngineWorkerMessage) });
  return {
    receive: (message) => {
      const { type, id } = (message ?? {}) as Partial<EngineRequestMessage>;
      if (type !== undefined && id !== undefined && !PLAYBACK_REQUESTS.includes(type)) pending.add(id);
      host.receive(message);
    },
  };
}
