// A MessageChannel avoids the 4 ms minimum delay of nested timers, and its message is handled after those already queued.
const channel = new MessageChannel();
const waiting: (() => void)[] = [];
channel.port1.onmessage = () => waiting.shift()?.();

/** Resolves after `millis` of real time. With 0, resolves once pending messages have been handled. */
export const sleep = (millis: number): Promise<void> =>
  new Promise((resolve) => {
    if (millis > 0) return void setTimeout(resolve, millis);
    waiting.push(resolve);
    channel.port2.postMessage(null);
  });
