export interface Throttle {
  /** Schedules a call, unless a call is already scheduled. */
  readonly schedule: () => void;
  readonly cancel: () => void;
}

/** Merges all requests within `delayMs` of the first request into one trailing call. */
export function makeThrottle(call: () => void, delayMs: number): Throttle {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const cancel = (): void => {
    clearTimeout(timer);
    timer = undefined;
  };
  const schedule = (): void => {
    timer ??= setTimeout(() => {
      timer = undefined;
      call();
    }, delayMs);
  };
  return { schedule, cancel };
}
