/** Maximum time to block the main thread: less than half of an animation frame. */
const STRETCH_MILLIS = 7;

/** Runs a generator to completion on the main thread, yielding between time slices so that the page stays responsive. */
export async function inPieces<T>(work: Generator<unknown, T>): Promise<T> {
  let since = performance.now();
  for (;;) {
    const piece = work.next();
    if (piece.done === true) return piece.value;
    if (performance.now() - since < STRETCH_MILLIS) continue;
    await new Promise((resolve) => setTimeout(resolve));
    since = performance.now();
  }
}
