// Parses SPEC.md, so that the page shows the same rule text that the code implements.
import { LINE_ENDS } from '../../../core/scenario/clean-text.ts';

export interface Rule {
  readonly code: string;
  /** Heading of the section that contains the rule. */
  readonly about: string;
  readonly text: string;
}

/** Indexes rules by code. A rule is a paragraph that starts with its code in bold: `**L3** For each slot…`. */
export function rulesIn(spec: string): ReadonlyMap<string, Rule> {
  const rules = new Map<string, Rule>();
  let about = '';
  for (const paragraph of spec.replace(LINE_ENDS, '\n').split(/\n{2,}/)) {
    about = /^## (.+)/.exec(paragraph)?.[1] ?? about;
    const [, code, text] = /^\*\*([A-Z]+\d+)\*\* ([^]+)$/.exec(paragraph.trim()) ?? [];
    if (code !== undefined && text !== undefined) rules.set(code, { code, about, text: text.replace(/\s*\n/g, ' ') });
  }
  return rules;
}
