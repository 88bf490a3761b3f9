// Engine version 3 replies to a request before sending the resulting UI update. The page needs the update first.
import type { SimulatorEngine, EngineDeps, EngineHost } from '../engines/engine.ts';
import { PLAYBACK_REQUESTS } from './host.ts';
import type { EngineWorkerMessage, EngineRequestMessage } from './protocol.ts';

/** Wraps an engine host so that each reply is delayed until the latest UI update has been sent. */
export function withDeferredReplies(engine: Pick<SimulatorEngine, 'makeHost'>, deps: EngineDeps): EngineHost {
  const pending = new Set<number>();
  const held = new Map<number, EngineWorkerMessage>();
  const post = (message: EngineWorkerMessage): void => {
    if (message.type !== 'reply') return deps.post(message);
    const { id } = message;
    if (pending.delete(id)) {
      held.set(id, message);
      // A synthetic `painted` request makes the engine send its UI update. The delayed reply is then sent in place of its reply.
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
