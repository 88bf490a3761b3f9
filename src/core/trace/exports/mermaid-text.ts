// Mermaid's size limit, its notes, and the escaping of its labels.
import { spellAddress, majorityOf, type EventNumber } from '../../../base/index.ts';
import type { WorldConfig } from '../../sim/index.ts';

/** Mermaid's default limit is 50,000 characters. */
export const MAX_MERMAID_CHARACTERS = 48_000;

/** The reader of diagrams knows this note, which says nothing about the votes in the drawn slots. */
export const BACKGROUND_NOTE = 'The background traffic of the run is not shown.';

export const mermaidNote = (node: number, label: string): string => `Note over ${spellAddress(node)}: ${escapeMermaid(label)}`;

/** A note across the initial nodes. */
export const mermaidWideNote = ({ nodes }: WorldConfig, label: string): string =>
  `Note over n1${nodes > 1 ? `,${spellAddress(nodes)}` : ''}: ${escapeMermaid(label)}`;

/** By the event number, the reader of diagrams knows that the note is Synod's own, and that the arrows show its effects. */
export const mermaidBand = (config: WorldConfig, { event, text }: { readonly event: EventNumber; readonly text: string }): string =>
  mermaidWideNote(config, `${text} (event ${event + 1} of the run)`);

/** Without this note, a reader would assume majorities. */
export function listQuorumNotes(config: WorldConfig): string[] {
  const majority = majorityOf(config.nodes);
  const [quorum1, quorum2] = [config.quorum1 || majority, config.quorum2 || majority];
  if (quorum1 === majority && quorum2 === majority) return [];
  return [`  Note over n1: Flexible quorums: ${quorum1} in Phase 1, and ${quorum2} in Phase 2`];
}

/**
 * In Mermaid, `;` ends a line, `#` starts a character code, `<` a tag, `$$` a formula and `%%` a comment or directive. After `style` or
 * `classDef` and a colon, it also drops the semicolon of a character code.
 */
const MERMAID_SYNTAX = /[#;<]|\$(?=\$)|%(?=%)|(?<=(style|classDef).*):(?=\S)/g;

export const escapeMermaid = (text: string): string =>
  text.replaceAll(MERMAID_SYNTAX, (c) => `#${c.charCodeAt(0)};`).replaceAll(/\s+/g, ' ');
