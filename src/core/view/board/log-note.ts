// The line below the log, which explains the newest mark. It depends only on the position in the run, so Back and slides agree with Next.
import { capitalize, formatWordList, nameRange } from '../../../base/index.ts';
import { termsOf } from '../../sim/protocol-catalog.ts';
import type { DiskCell } from '../disk-contents.ts';
import { isKnownChosen } from '../labels.ts';
import type { BoardScene } from './board-scene.ts';
import { cellValueOf, listValueWordings } from './draw-cell.ts';
import { cellAt, shownCellAt } from './log-content.ts';
import type { LogLayout } from './log-layout.ts';
import { isRoutineStep } from './step.ts';
import { focusOfStep } from './board-frame.ts';

/** The wordings of one note, from long to short. */
type Note = readonly string[];

/** In a longer log, only steps have notes. Otherwise they would flicker in a busy run. */
const SHORT_LOG_SLOTS = 12;

/** Returns no wordings if no mark is new. A note could answer a question, so a question has none. */
export function explainNewMark(scene: BoardScene, layout: LogLayout): Note {
  const { frame, step } = scene;
  if (scene.hidden !== undefined) return [];
  if (step?.takeover !== undefined && layout.log.last > 0) return [`Faded: not reported to n${step.takeover.leader} in a promise.`];
  if (layout.log.last > SHORT_LOG_SLOTS && (step === null || isRoutineStep(step))) return [];
  const rows = frame.nodes.map(({ id }) => layout.slots.map((slot) => shownCellAt(scene, layout.log, id, slot)));
  const askHint = scene.canAsk === true ? ['Select any cell, node or client to ask why.'] : [];
  const [crash, repair] = [explainCrash(scene, rows), explainRepair(scene, layout, rows)];
  // The marks of a crash last until the restart, so they come first only in a step about that node.
  return (
    (step === null ? (repair ?? crash) : (crash ?? repair)) ??
    explainFirstWrite(scene, layout, rows.flat()) ??
    explainNewBallot(scene, layout) ??
    askHint
  );
}

function explainCrash({ frame, step, hidesBallots }: BoardScene, rows: readonly DiskCell[][]): Note | null {
  const chosen = termsOf(frame.config).choose.participle;
  for (const [row, { id, disk, status }] of frame.nodes.entries()) {
    if (step !== null && !step.nodes.includes(id)) continue;
    const lost = formatWordList((disk.records?.lost ?? []).flatMap(({ kind, label }) => (kind === 'ballot' && hidesBallots ? [] : label)));
    const forgotten = rows[row]!.findLast((cell) => cell.wasKnownChosen);
    const memory = forgotten && `n${id} knew only in memory that ${cellValueOf(forgotten)} is ${chosen}.`;
    const erased = `Lost: n${id} had not synced ${lost}.`;
    if (lost !== '') return [...(memory ? [`${erased} ${memory}`] : []), erased, `Lost: records that n${id} had not synced.`];
    const kept = status === 'crashed' ? rows[row]!.findLast(isKnownChosen) : undefined;
    const saved = kept && `n${id} had saved on disk that ${cellValueOf(kept)} is ${chosen}.`;
    if (kept && forgotten) {
      const both = `${saved} For ${cellValueOf(forgotten)}, it knew this only in memory.`;
      return [`Still filled: ${both}`, both, `Still filled: ${saved}`];
    }
    if (memory) return [`No longer filled: ${memory}`, memory];
    if (saved) return [`Still filled: ${saved}`, saved];
  }
  return null;
}

function explainRepair({ frame, step, hidesBallots }: BoardScene, { disks, log }: LogLayout, rows: readonly DiskCell[][]): Note | null {
  const terms = termsOf(frame.config);
  const nodes = frame.nodes.map(({ id }, row) => ({ id, cells: rows[row]!, checkpoint: disks[row]!.checkpoint }));
  const isInStep = ({ id }: { readonly id: number }): number => Number(step?.nodes.includes(id) === true);
  nodes.sort((a, b) => isInStep(b) - isInStep(a));
  for (const { id, cells, checkpoint } of nodes) {
    if (checkpoint?.isUnsynced === true) {
      const meaning = `The dashed ${terms.checkpoint.singular} holds the result of ${nameRange(terms.slot, 1, checkpoint.index)}.`;
      return [`${meaning} n${id} has yet to sync it.`, meaning];
    }
    const replaced = cells.find((cell) => cell.replaced)?.replaced;
    if (replaced === undefined) continue;
    const entry = cellValueOf(replaced) + (replaced.ballot === null || hidesBallots ? '' : ` (${replaced.ballot.text})`);
    return [
      `n${id} keeps ${entry} on disk until the record that replaces it is synced.`,
      `n${id} keeps ${entry} on disk until fsync returns.`,
    ];
  }
  const isAboutCheckpoint = step?.kind.startsWith('checkpoint') === true;
  const cells = rows.flat();
  if (!isAboutCheckpoint && cells.some(({ state, lost }) => state === 'gap' && lost === undefined))
    return [`Gap: the node has no entry here, but knows that the log continues.`, 'Gap: the node lacks this entry.'];
  for (const { id, checkpoint } of nodes) {
    if (checkpoint === null || (!isAboutCheckpoint && checkpoint.index < log.last)) continue;
    const meaning = `${capitalize(terms.checkpoint.singular)}: the state of n${id} after ${terms.slot.singular} ${checkpoint.index}`;
    return [...listValueWordings(checkpoint.values, checkpoint.keyCount).map((values) => `${meaning}, ${values}.`), `${meaning}.`];
  }
  const hasLearned = !hidesBallots && cells.some((cell) => isKnownChosen(cell) && cell.ballot === null && cell.isUnsynced);
  const label = `No ${terms.ballot.singular}`;
  return hasLearned
    ? [`${label}: the node learned this value from another node. It can sync it later.`, `${label}: learned from another node.`]
    : null;
}

/** Explains the marks that appear when a second ballot meets the records of an earlier one. */
function explainNewBallot(scene: BoardScene, { disks, log }: LogLayout): Note | null {
  const { frame, step } = scene;
  if (scene.hidesBallots === true) return null;
  const terms = termsOf(frame.config);
  for (const [row, { id }] of frame.nodes.entries()) {
    const [synced, unsynced] = [disks[row]!.syncedPromise?.ballot.text, disks[row]!.unsyncedPromise?.ballot.text];
    if (synced && unsynced && synced !== unsynced) return [`Until ${unsynced} is synced, a crash could return n${id} to ${synced}.`];
    for (const slot of focusOfStep(step)) {
      const [cell, { text, ballot }] = [shownCellAt(scene, log, id, slot), cellAt(log, null, slot)];
      if (!isKnownChosen(cell) || cell.text !== text || !ballot || !cell.ballot || cell.ballot.node === ballot.node) continue;
      const origin = `first ${terms.choose.participle} in ${ballot.text}`;
      return [`${cellValueOf(cell)} was ${origin}, so its filled cells keep that color.`, `Color: ${origin}.`];
    }
  }
  return null;
}

/** The common marks appear one after another, from the first election to the first command. */
function explainFirstWrite({ frame, hidesBallots }: BoardScene, { disks, log, slots }: LogLayout, cells: readonly DiskCell[]): Note | null {
  const terms = termsOf(frame.config);
  const chosen = terms.choose.participle;
  // A Raft leader starts with a no-op.
  const firstCommandSlot = log.first === 1 && log.truth[0]!.noop ? 2 : 1;
  if (log.last > firstCommandSlot) return null;
  const newest = cells.filter((_, i) => slots[i % slots.length] === log.last);
  if (newest.some(isKnownChosen)) {
    if (frame.config.rules !== undefined) return [`Filled: the node treats the value as ${chosen}.`];
    const filled = `Filled: the node knows that the value is ${chosen}.`;
    return [`${filled} It may know this only in memory.`, filled];
  }
  if (log.truth.slice(Math.max(0, log.last - log.first)).some(isKnownChosen))
    return [
      `Solid outline: synced. The last row shows what is ${chosen}, even before any node knows it.`,
      `Solid outline: synced. Last row: ${chosen} in fact.`,
    ];
  if (newest.some(({ state }) => state === 'written') || (!hidesBallots && disks.some((disk) => disk.unsyncedPromise)))
    return ['Dashed: written, but a crash could still erase it.'];
  if (log.last > 0 || (!hidesBallots && disks.some((disk) => disk.syncedPromise)))
    return ['Solid outline: synced, so it survives a crash.'];
  return ['Each row is the disk of one node.'];
}
