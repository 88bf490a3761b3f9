// Draws the logs of a run for print. Unlike the board's log, it keeps its text size and continues below when the slots do not fit.
import { capitalize, type Slot } from '../../base/index.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import { focusOfStep } from '../view/board/board-frame.ts';
import { isNodeDown, type BoardScene } from '../view/board/board-scene.ts';
import { boardLogOf, cellAt } from '../view/board/log-content.ts';
import type { LogCellViewModel, LogViewModel, NodeViewModel } from '../view/frame.ts';
import { isKnownChosen, spellOutCell } from '../view/labels.ts';
import type { FigurePart, SlotRange } from './figure-style.ts';
import { drawLogGridFigure, type GridCell, type GridRow } from './grid-figure.ts';

export interface LogFigureOptions {
  /**
   * `all`: the complete figure. `known`: only the nodes' own state, including the entries that each node knows to be chosen. `none`: only
   * the stored entries.
   */
  readonly answers: 'all' | 'known' | 'none';
  /** They must be among the slots of the frame's board. */
  readonly slots?: SlotRange;
}

/** This many slots usually fit side by side. */
const DEFAULT_SLOTS = 8;

/** Returns the whole log if it is not much longer than `count`, and otherwise `count` slots around `focus` or the end of the log. */
export function defaultFigureSlots(log: LogViewModel, focus: readonly Slot[], count = DEFAULT_SLOTS): SlotRange {
  const end = Math.min(log.first + log.count - 1, Math.max(log.first, log.last, ...focus));
  if (log.first === 1 && end >= log.last && end <= count * 1.5) return { first: 1, last: end };
  const [low, high] = [Math.min(...focus), Math.max(...focus)];
  const wanted = focus.length === 0 ? log.commitIndex + 1 : high - low + 1 < count ? low - 1 : low;
  const first = Math.max(log.first, Math.min(end - count + 1, wanted));
  return { first, last: Math.min(end, first + count - 1) };
}

export function drawLogFigure({ frame, step, hidesBallots = false }: BoardScene, { answers, slots: range }: LogFigureOptions): FigurePart {
  const t = protocolUiTextsOf(frame.config);
  const log = boardLogOf({ frame });
  const wanted = range ?? defaultFigureSlots(log, focusOfStep(step));
  const first = Math.max(log.first, wanted.first);
  const slots = Array.from({ length: Math.max(1, Math.min(wanted.last, log.first + log.count - 1) - first + 1) }, (_, i) => first + i);
  const toCell = (cell: LogCellViewModel | undefined): GridCell | null => {
    if (cell === undefined || cell.state === 'empty' || cell.state === 'gap') return null;
    if (cell.state === 'folded') return { text: t.checkpointAbbreviation, detail: '', marked: false };
    const marked = answers !== 'none' && isKnownChosen(cell);
    return { text: spellOutCell(cell), detail: hidesBallots ? '' : (cell.ballot?.text ?? ''), marked, dashed: cell.state === 'written' };
  };
  const takeover = step?.takeover;
  const toRow = (node: NodeViewModel): GridRow => {
    // A new leader proposes in the event in which it is elected. As on the board, its row shows the votes from before that event.
    const reported = takeover?.leader === node.id ? takeover : undefined;
    return {
      labels: [`n${node.id}`, ...(hidesBallots ? [] : [node.promised?.text ?? (isNodeDown(node) ? '' : 'none')])],
      note: isNodeDown(node) ? 'down' : node.role === 'follower' ? '' : node.role,
      cells: slots.map((slot) => toCell(cellAt(log, node.id, slot, reported))),
    };
  };
  const rows = frame.nodes.map(toRow);
  if (answers === 'all') {
    const cells = slots.map((slot) => toCell(log.truth[slot - log.first]));
    rows.push({ labels: [capitalize(t.chosen)], note: 'global view', cells, separated: true });
    if (takeover !== undefined && takeover.proposals.length > 0) {
      const proposed = slots.map((slot) => toCell(takeover.proposals.find((proposal) => proposal.slot === slot)?.cell));
      rows.push({ labels: [`n${takeover.leader} proposes`], cells: proposed.map((cell) => cell && { ...cell, dashed: false }) });
    }
  }
  const has = (test: (cell: GridCell) => boolean): boolean => rows.some((row) => row.cells.some((cell) => cell !== null && test(cell)));
  const legend = [
    `Columns: ${t.slot}.`,
    hidesBallots ? '' : `Cells: value above ${t.ballot}.`,
    has((cell) => cell.marked) ? `Shaded: known to be ${t.chosen}.` : '',
    has((cell) => cell.dashed === true) ? 'Dashed: before fsync.' : '',
    has((cell) => cell.text === t.checkpointAbbreviation) ? `${t.checkpointAbbreviation}: in a ${t.checkpoint}.` : '',
  ];
  const labelHeadings = hidesBallots ? [''] : ['', capitalize(t.promised.label)];
  return drawLogGridFigure({ labelHeadings, slotName: t.slot, firstSlot: first, rows, legend: legend.filter(Boolean).join(' ') });
}
