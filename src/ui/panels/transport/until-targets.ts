// Preset targets of the "Go on until" dialog, and their conditions in the scenario language.
import type { Slot } from '../../../base/units.ts';
import type { ProtocolUiStrings } from '../../../core/narration/protocol-texts.ts';
import { capitalize } from '../../../base/format.ts';

export const runUntilTargets = (t: ProtocolUiStrings) =>
  [
    { name: 'leader', label: 'Another leader', says: `A node has its quorum of ${t.promises}, and leads.` },
    { name: 'next', label: `The next ${t.entry} is ${t.chosen}`, says: `The first that is not known to be ${t.chosen} now.` },
    { name: 'slot', label: `${capitalize(t.anEntry)} is ${t.chosen}`, says: `One that you name, known to be ${t.chosen} by some node.` },
    { name: 'gap', label: 'A gap in a log', says: `${capitalize(t.anEntry)} is not known to be ${t.chosen} below one that is.` },
    { name: 'unknown', label: 'An unknown outcome', says: 'A client has waited too long, and sends its request again.' },
    { name: 'violation', label: 'A violation', says: 'A check fails. In a world with all rules on that never happens.' },
    {
      name: 'own',
      label: 'A condition of your own',
      says: 'In the words of the scenario language: states and moments, joined by “and” and “or”.',
    },
  ] as const;

export type RunUntilTarget = ReturnType<typeof runUntilTargets>[number]['name'];

interface TargetParams {
  /** The first slot that is not known to be chosen. */
  readonly next: Slot;
  /** The slot number as typed by the user. */
  readonly slot: string;
  readonly text: string;
}

export function toRunUntilCondition(target: RunUntilTarget, { next, slot, text }: TargetParams): string {
  switch (target) {
    case 'leader':
      return 'election';
    case 'next':
      return `chosen ${next}`;
    case 'slot':
      return `chosen ${slot.trim()}`;
    case 'own':
      return text.trim();
    default:
      return target;
  }
}
