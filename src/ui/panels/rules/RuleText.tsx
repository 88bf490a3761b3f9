// Displays the text of one rule from SPEC.md.
import { notateProse, withDefaultNotation } from '../../../base/index.ts';
import { parseInlineMarkdown } from '../../../core/markdown/markup.ts';
import { Markup } from '../../kit/Markup.tsx';
import { protocolHelpOf, termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { parseSpecRules } from './rules.ts';
import './rules.css';
import type { ProtocolName } from '../../../core/sim/protocol/protocol-registry.ts';

const SPECS = import.meta.glob<string>('./*/SPEC.md', { base: '../../../protocols', query: '?raw', import: 'default', eager: true });
const RULES = new Map(Object.entries(SPECS).map(([path, spec]) => [path, parseSpecRules(spec)]));

export function RuleText({ code, protocol }: { readonly code: string; readonly protocol?: ProtocolName | undefined }) {
  const check = protocolHelpOf({ protocol }).checkTitles[code];
  const rule = RULES.get(`./${protocolHelpOf({ protocol }).specFile}`)?.get(code) ?? (check && { code, about: 'Invariant', text: check });
  if (!rule) return null;
  const hasOtherWords =
    termsOf({ protocol }).ballot.singular !== withDefaultNotation(() => termsOf({ protocol }).ballot.singular) &&
    /ballot|(?<!-)vote/i.test(rule.text);
  return (
    <section className="rule">
      <h3>
        <span className="mono">{rule.code}</span> {rule.about}
      </h3>
      <p>
        <Markup nodes={parseInlineMarkdown(notateProse(rule.text))} />
      </p>
      {hasOtherWords && (
        <p className="kit-note">
          The specification says “ballot” for a proposal number, and “vote” for an acceptance or an accepted value.
        </p>
      )}
    </section>
  );
}
