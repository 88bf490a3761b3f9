// A MessageChannel avoids the 4 ms minimum delay of nested timers, and its message is handled after those already queued.
const channel = new MessageChannel();
const waiting: (() => void)[] = [];
channel.port1.onmessage = () => waiting.shift()?.();

const yieldToEventLoop = (): Promise<void> =>
  new Promise((resolve) => {
    waiting.push(resolve);
    channel.port2.postMessage(null);
  });
const delay = (millis: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, millis));

/** Resolves after `millis` of real time. With 0, resolves once pending messages have been handled. */
export const sleep = (millis: number): Promise<void> => (millis <= 0 ? yieldToEventLoop() : delay(millis));
