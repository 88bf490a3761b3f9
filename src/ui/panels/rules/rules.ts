// The rules of SPEC.md by their codes, in its words: the page shows what the code is written by.
import { LINE_ENDS } from '../../../core/scenario/clean-text.ts';

export interface Rule {
  readonly code: string;
  /** The heading that it stands under. */
  readonly about: string;
  readonly text: string;
}

/** A rule is a paragraph that begins with its code: `**L3** For each slot…`. */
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
