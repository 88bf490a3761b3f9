// The reason for a repetition must be the fate of the latest attempt.
import type { LossReason } from '../../../src/core/claims/parts.ts';
import type { EventNumber } from '../../../src/base/units.ts';
import { ensure } from './ensure.ts';
import type { Message } from './run-record.ts';
import type { Scene } from './scene.ts';

/** The scene of the step's own event. A caption is checked again in later scenes, in which further attempts can have followed. */
export const sceneOfStep = (scene: Scene): Scene => scene.after(scene.claims[0]!.events.at(-1)!);

/** None of the `candidates` may follow the attempt, except for the repetition that the step's event sends. */
export function ensureLatestAttempt(attempt: Message, candidates: readonly Message[], scene: Scene): void {
  const later = candidates.find(({ id, sentIn }) => id > attempt.id && sentIn < sceneOfStep(scene).event.number);
  ensure(later === undefined, `message ${later?.id} is a later attempt than message ${attempt.id}`);
}

/** Returns why the message has not reached its receiver, or null if it is not lost. A stopped receiver takes precedence. */
export function findLoss({ to, handledIn, loss }: Message, scene: Scene): { readonly event: EventNumber; readonly why: LossReason } | null {
  const isIgnored = handledIn !== null && scene.run.events[handledIn]!.before[to - 1]?.status === 'damaged';
  const found = isIgnored ? ({ event: handledIn, why: 'down' } as const) : loss;
  if (found === null || found.event >= scene.count) return null;
  const wasDown = ['crashed', 'damaged'].includes(scene.run.events[found.event]!.before[to - 1]!.status);
  return wasDown ? { ...found, why: 'down' } : found;
}
