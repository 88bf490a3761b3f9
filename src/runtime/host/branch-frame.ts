// Summarizes a timeline branch for the page: its fork point, its last event and the input that made it diverge.
import type { Branch } from '../../core/history/branch.ts';
import { findDivergingInput } from '../../core/history/divergence.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import { describeInput } from '../../core/narration/describe-input.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import type { ProtocolUiStrings } from '../../core/narration/protocol-texts.ts';
import type { BranchViewModel } from './protocol.ts';

export const summarizeBranchForUi = (t: Timeline, b: Branch): BranchViewModel => ({
  id: b.id,
  name: b.name,
  parent: b.parent?.id ?? null,
  forkEvent: b.forkEvent,
  forkAt: b.forkAt,
  tipEvent: b.tipEvent,
  tipAt: b.tipAt,
  current: b === t.current,
  did: describeDivergence(b, protocolUiTextsOf(t.header.config)),
  acts: t.userInputCountOf(b),
  stops: b.halt !== null ? 'halt' : b.violated ? 'violation' : null,
});

function describeDivergence(b: Branch, texts: ProtocolUiStrings): string {
  const forkInput = findDivergingInput(b);
  if (forkInput === null) return '';
  const description = describeInput(forkInput.entry.input, texts);
  return forkInput.without ? `Without “${description}”` : description;
}
