// Animation frames that leave the page room. Where a picture takes more than half of the time until the next one, every second is left out: on a
// slow machine what moves does so evenly, at half the rate, and keys and buttons are answered between two pictures.

/** What a picture may cost in ms, with layout and painting: half of a frame at 60 Hz. */
const AT_MOST = 8;
/** The cost is an average, so that one slow picture changes nothing. */
const SHARE = 1 / 16;

export interface PacedFramesHost {
  /** Before the next picture is painted. */
  beforePaint(run: () => void): void;
  /** After the picture that is about to be painted. */
  afterPaint(run: () => void): void;
  /** Real time in ms. */
  now(): number;
}

/** Like `requestAnimationFrame`, at the full rate or at half of it. */
export function pacedFrames(host: PacedFramesHost): (run: () => void) => void {
  let cost = 0;
  const paint = (run: () => void): void => {
    const began = host.now();
    host.afterPaint(() => (cost += SHARE * (host.now() - began - cost)));
    run();
  };
  return (run) => host.beforePaint(() => (cost > AT_MOST ? host.beforePaint(() => paint(run)) : paint(run)));
}

/** The browser's own. */
export function browserFrames(): PacedFramesHost {
  const { port1, port2 } = new MessageChannel();
  const waiting: (() => void)[] = [];
  port1.onmessage = () => waiting.shift()?.();
  return {
    beforePaint: (run) => requestAnimationFrame(run),
    // A message posted while a picture is prepared comes when it has been painted.
    afterPaint: (run) => {
      waiting.push(run);
      port2.postMessage(null);
    },
    now: () => performance.now(),
  };
}
