/** Maximum time to block the main thread: less than half of an animation frame. */
const TIME_SLICE_MS = 7;

/** Runs a generator to completion on the main thread, yielding between time slices so that the page stays responsive. */
export async function runInTimeSlices<T>(work: Generator<unknown, T>): Promise<T> {
  let since = performance.now();
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
    if (performance.now() - since < TIME_SLICE_MS) continue;
    await new Promise((resolve) => setTimeout(resolve));
    since = performance.now();
  }
}
