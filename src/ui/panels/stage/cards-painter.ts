// Animates the cards: sync progress, election timeout, checkpoint progress, remaining lease time and client wait time. The painter owns
// these elements' transform, opacity and time text; React owns everything else.
import type { Frame, NodeFrame } from '../../../core/view/frame.ts';
import { elapsedFraction } from '../../../core/view/flight-motion.ts';
import { formatClientStatus } from '../../../core/view/describe-stage.ts';
import type { StageScene } from './scene.ts';
import { findReadLease, formatLeaseTag } from '../../../core/view/tags.ts';

/** Elapsed fraction above which a timeout is styled as about to fire. */
const TIMEOUT_WARNING_FRACTION = 0.72;

export function paintCards(frame: Frame, t: number, scene: StageScene): void {
  for (const n of frame.nodes) {
    const sync = scene.syncs.get(n.id);
    if (sync !== undefined) {
      const { sync: s } = n.disk;
      sync.setAttribute('transform', `scale(${(s === null ? 0 : elapsedFraction(s.began, s.dueAt, t)).toFixed(4)} 1)`);
    }
    const timeout = scene.timeouts.get(n.id);
    if (timeout !== undefined) {
      const elapsed = n.timeout === null ? 1 : elapsedFraction(n.timeout.setAt, n.timeout.dueAt, t);
      timeout.setAttribute('transform', `scale(${(1 - elapsed).toFixed(4)} 1)`);
      timeout.toggleAttribute('data-nearly', elapsed > TIMEOUT_WARNING_FRACTION);
    }
    paintTags(n, t, scene);
  }
  for (const c of frame.clients) {
    const time = scene.clientTimes.get(c.session);
    if (time === undefined) continue;
    setTextIfChanged(time, formatClientStatus(c, t));
  }
}

function paintTags(n: NodeFrame, t: number, scene: StageScene): void {
  const taking = n.checkpoint?.taking ?? null;
  const done = scene.checkpoints.get(n.id);
  if (done !== undefined && taking !== null) {
    // Once serialized, the checkpoint waits for the next sync and the bar stays full.
    const share = taking.until === null ? 1 : elapsedFraction(taking.setAt, taking.until, t);
    done.setAttribute('transform', `scale(${share.toFixed(4)} 1)`);
  }
  const left = scene.leases.get(n.id);
  const lease = findReadLease(n);
  if (left !== undefined && lease !== null) setTextIfChanged(left, formatLeaseTag(lease, t));
}

function setTextIfChanged(element: SVGElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
