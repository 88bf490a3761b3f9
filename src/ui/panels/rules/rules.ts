// Parses SPEC.md, so that the page shows the same rule text that the code implements.
import { NON_LF_LINE_ENDINGS } from '../../../core/scenario/clean-text.ts';

export interface SpecRule {
  readonly code: string;
  /** Heading of the section that contains the rule. */
  readonly about: string;
  readonly text: string;
}

/** Indexes rules by code. A rule is a paragraph that starts with its code in bold: `**L3** For each slot…`. */
export function parseSpecRules(spec: string): ReadonlyMap<string, SpecRule> {
  const rules = new Map<string, SpecRule>();
  let about = '';
  for (const paragraph of spec.replace(NON_LF_LINE_ENDINGS, '\n').split(/\n{2,}/)) {
    about = /^## (.+)/.exec(paragraph)?.[1] ?? about;
    const [, code, text] = /^\*\*([A-Z]+\d+)\*\* ([^]+)$/.exec(paragraph.trim()) ?? [];
    if (code !== undefined && text !== undefined) rules.set(code, { code, about, text: text.replace(/\s*\n/g, ' ') });
  }
  return rules;
}
