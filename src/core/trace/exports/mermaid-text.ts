// Mermaid's size limit, and the escaping of its labels.
import { formatAddress, notate } from '../../../base/index.ts';

/** Mermaid's default limit is 50,000 characters. */
export const MAX_MERMAID_CHARACTERS = 48_000;

export const mermaidNote = (node: number, label: string): string => `Note over ${formatAddress(node)}: ${escapeMermaid(label)}`;

/**
 * In Mermaid, `;` ends a line, `#` starts a character code, `<` a tag, `$$` a formula and `%%` a comment or directive. After `style` or
 * `classDef` and a colon, it also drops the semicolon of a character code.
 */
const MERMAID_SYNTAX = /[#;<]|\$(?=\$)|%(?=%)|(?<=(style|classDef).*):(?=\S)/g;

export const escapeMermaid = (text: string): string =>
  notate(text)
    .replaceAll(MERMAID_SYNTAX, (c) => `#${c.charCodeAt(0)};`)
    .replaceAll(/\s+/g, ' ');
