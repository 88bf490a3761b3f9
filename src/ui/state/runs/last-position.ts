// Remembers where the user left each stored run. It uses localStorage, because a closing page cannot wait for IndexedDB or the worker.
import * as v from 'valibot';
import { sameJson } from '../../../base/index.ts';
import type { LastViewedPosition } from '../../../runtime/host/protocol.ts';
import { lastViewedPositionSchema } from '../../../runtime/host/position-schema.ts';
import { engine } from '../engine/engine-client.ts';
import { virtualNow, type ViewUpdateMessage } from '../engine/frame-source.ts';
import { listLocalKeys, readLocalJson, removeLocalItem, writeLocalJson } from '../persistence/local-storage.ts';
import { currentSite } from './tab-state.ts';

/** Above this number, the positions of deleted runs are removed. */
const MAX_UNCHECKED_POSITIONS = 200;

const storageKeyOf = (run: string, site = currentSite()): string => `synod ${site} position ${run}`;

/** The position in the latest frame, while the run plays. It is written when the user leaves, and not for each frame. */
let unwritten: NonNullable<ViewUpdateMessage['resumeAt']> | null = null;

/** The first position that the engine has reported for the open run. */
let opened: NonNullable<ViewUpdateMessage['resumeAt']> | null = null;

/** Returns null if the user has not moved in the run since it opened at its end. */
export function findLastPosition(run: string, site?: string): LastViewedPosition | null {
  savePlayingPosition();
  const stored = readLocalJson(storageKeyOf(run, site));
  return v.is(lastViewedPositionSchema, stored) ? stored : null;
}

/** For a run that is not open. Null lets it open like a new one. */
export function setLastPosition(run: string, position: LastViewedPosition | null): void {
  if (position === null) removeLocalItem(storageKeyOf(run));
  else writeLocalJson(storageKeyOf(run), position);
}

/** Call with each frame of the engine. */
export function trackPosition({ resumeAt, playing }: Pick<ViewUpdateMessage, 'resumeAt' | 'playing'>): void {
  if (resumeAt !== undefined && resumeAt.run !== opened?.run) {
    savePlayingPosition();
    opened = resumeAt;
  }
  unwritten = playing ? (resumeAt ?? null) : null;
  if (!playing && resumeAt !== undefined) write(resumeAt.run, resumeAt.position);
}

export function savePlayingPosition(): void {
  if (unwritten === null) return;
  const { run, position } = unwritten;
  unwritten = null;
  write(run, position.place === undefined ? { ...position, at: Math.floor(virtualNow()) } : position);
}

function write(run: string, position: LastViewedPosition): void {
  const stored = readLocalJson(storageKeyOf(run)) as LastViewedPosition | null;
  const isNew = stored === null;
  const { place } = position;
  // A lecture that was stored without a position must still open at its start from its link.
  if (isNew && place?.event === place?.tip && place?.step === null && sameJson(opened, { run, position })) return;
  // Reopening a run at its stored position does not count as a change of position.
  const movedAt = sameJson([stored?.branch, stored?.place], [position.branch, place]) ? stored?.movedAt : Date.now();
  if (writeLocalJson(storageKeyOf(run), { ...position, movedAt }) && isNew) void forgetDeletedRuns();
}

async function forgetDeletedRuns(): Promise<void> {
  const keys = listLocalKeys(storageKeyOf(''));
  if (keys.length <= MAX_UNCHECKED_POSITIONS) return;
  const runs = await engine.request('runs').catch(() => null);
  const kept = new Set(runs?.map(({ id }) => storageKeyOf(id)) ?? keys);
  for (const key of keys) if (!kept.has(key)) removeLocalItem(key);
}
