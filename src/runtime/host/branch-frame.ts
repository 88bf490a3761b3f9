// Summarizes a branch for the page: its fork point, its tip and the input that made it diverge.
import type { Branch } from '../../core/history/branch.ts';
import { inputAtFork } from '../../core/history/divergence.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import { describeInput } from '../../core/narration/describe-input.ts';
import { protocolTextsOf } from '../../protocols/catalog.ts';
import type { ProtocolTexts } from '../../core/narration/protocol-texts.ts';
import type { BranchFrame } from './protocol.ts';

export const toBranchFrame = (t: Timeline, b: Branch): BranchFrame => ({
  id: b.id,
  name: b.name,
  parent: b.parent?.id ?? null,
  forkEvent: b.forkEvent,
  forkAt: b.forkAt,
  tipEvent: b.tipEvent,
  tipAt: b.tipAt,
  current: b === t.current,
  did: describeDivergence(b, protocolTextsOf(t.header.config)),
  acts: t.userInputCountOf(b),
  stops: b.halt !== null ? 'halt' : b.violated ? 'violation' : null,
});

function describeDivergence(b: Branch, texts: ProtocolTexts): string {
  const forkInput = inputAtFork(b);
  if (forkInput === null) return '';
  const description = describeInput(forkInput.entry.input, texts);
  return forkInput.without ? `Without “${description}”` : description;
}
