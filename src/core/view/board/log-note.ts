// The line below the log. It is a fixed key to the cells, unless the rows have no room for a fact of the step.
import { capitalize, formatWordList, nodeName } from '../../../base/index.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import { makeGroupShape, textShape, type ImageShape } from '../drawing/shapes.ts';
import { estimateTextWidth } from '../drawing/text-width.ts';
import type { DiskRecordViewModel } from '../frame.ts';
import type { BoardScene } from './board-scene.ts';
import { detailSize, drawCheckMark, drawEntryBox, listValueWordings } from './draw-cell.ts';
import type { LogLayout } from './log-layout.ts';

/** Returns the note's wordings from long to short, or null if there is no note. */
export function wordLogNote(scene: BoardScene, layout: LogLayout): readonly string[] | null {
  const { step, hidden } = scene;
  if (step?.takeover !== undefined && layout.log.last > 0)
    return [`Faded: not reported to ${nodeName(step.takeover.leader)} in a promise.`];
  // These notes could answer a question.
  return hidden === undefined ? (wordLostRecords(scene) ?? wordCheckpoint(scene, layout)) : null;
}

/** An older record of the same value may still be on the disk, so the note names the record and not just its value. */
function wordLostRecords({ frame, step, hidesBallots }: BoardScene): string[] | null {
  const terms = termsOf(frame.config);
  const nameRecord = ({ kind, label, ballot }: DiskRecordViewModel): string => {
    if (kind !== 'entry') return label;
    return ballot === null || hidesBallots ? `its latest record of ${label}` : `${label} in ${terms.nameBallot(ballot.text)}`;
  };
  for (const { id, disk } of frame.nodes) {
    const lost = disk.records.lost.filter(({ kind }) => kind !== 'ballot' || !hidesBallots);
    if (lost.length > 0 && (step === null || step.nodes.includes(id)))
      return [
        `Lost: ${nodeName(id)} had not synced ${formatWordList(lost.map(nameRecord))}.`,
        `Lost: records that ${nodeName(id)} had not synced.`,
      ];
  }
  return null;
}

function wordCheckpoint({ frame, step }: BoardScene, { disks }: LogLayout): string[] | null {
  const id = step?.kind.startsWith('checkpoint') ? step.nodes.find((node) => disks[node - 1]?.checkpoint) : undefined;
  if (id === undefined) return null;
  const terms = termsOf(frame.config);
  const { index, values, keyCount } = disks[id - 1]!.checkpoint!;
  const meaning = `${capitalize(terms.checkpoint.singular)}: the state after ${terms.slot.singular} ${index}`;
  return [...listValueWordings(values, keyCount).map((list) => `${meaning}, ${list}.`), `${meaning}.`];
}

/** Draws as much of the key as fits in one line, whose middle is at height `y`. */
export function drawLogKey({ frame, colors }: BoardScene, layout: LogLayout, y: number): ImageShape[] {
  const size = detailSize(layout);
  const chosen = termsOf(frame.config).choose.participle;
  const box = { w: size * 1.15, h: size * 1.15, fontSize: size * 0.8, minFontSize: size, colors };
  // Rule code can make a node learn a value that is not chosen.
  const knowledge = frame.config.rules === undefined ? `knows it is ${chosen}` : `treats it as ${chosen}`;
  const items: (readonly [sample: ImageShape[], meaning: string])[] = [
    [[drawEntryBox(box, colors.ink2, true)], 'not synced'],
    [[drawEntryBox(box, colors.ink2, false)], 'synced'],
    [[drawCheckMark(box.w / 2, box.h / 2, size * 0.95, colors.ink)], layout.width < size * 34 ? knowledge : `the node ${knowledge}`],
  ];
  const shapes: ImageShape[] = [];
  let left = 1;
  for (const [sample, meaning] of items) {
    const textLeft = left + box.w + size * 0.35;
    const right = textLeft + estimateTextWidth(meaning, size);
    if (right > layout.width) break;
    shapes.push(makeGroupShape(left, y - box.h / 2, sample), textShape(textLeft, y + size * 0.36, meaning, size, colors.ink3));
    left = right + size;
  }
  return shapes;
}
