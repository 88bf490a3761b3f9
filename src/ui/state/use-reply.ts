import { useEffect, useEffectEvent, useState } from 'react';
import { errorMessageOf, type EventNumber } from '../../base/index.ts';
import type { EngineReplies } from '../../runtime/host/protocol.ts';
import { engine } from './engine-client.ts';
import { useRunState } from './run-state.ts';

interface ReplyState<T> {
  /** The latest successful reply, or null before the first one. It is kept while a request is pending and after an error. */
  readonly reply: T | null;
  /** Error message of the latest request, or ''. */
  readonly error: string;
}

/** Calls `request` on mount and whenever `key` changes. Replies to superseded requests are discarded. */
export function useLatestReply<T>(key: string | number, request: () => Promise<T>): ReplyState<T> {
  const [state, setState] = useState<ReplyState<T>>({ reply: null, error: '' });
  const send = useEffectEvent(request);
  useEffect(() => {
    let isCurrent = true;
    send().then(
      (reply) => isCurrent && setState({ reply, error: '' }),
      (error: unknown) => isCurrent && setState((s) => ({ ...s, error: errorMessageOf(error) })),
    );
    return () => {
      isCurrent = false;
    };
  }, [key]);
  return state;
}

export type MessageDetails = EngineReplies['past-flight'];

/**
 * Returns null while loading, if no message is given, or if the message is in another branch. Refetches when the message is delivered or
 * lost.
 */
export function useMessageDetails(flight: number | null, sentBy: EventNumber | null): MessageDetails | null {
  const isInFlight = useRunState((s) => flight !== null && s.frame?.flights.some((f) => f.id === flight) === true);
  // If the request fails, callers fall back to the message's summary in the frame.
  const { reply: found } = useLatestReply(`${flight} ${sentBy} ${isInFlight}`, async () =>
    flight === null || sentBy === null ? null : engine.request('past-flight', { flight, sentBy }),
  );
  return found !== null && found.flight.id === flight ? found : null;
}
