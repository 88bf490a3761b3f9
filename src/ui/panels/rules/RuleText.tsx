// Displays the text of one rule from SPEC.md.
import paxos from '../../../protocols/paxos/SPEC.md?raw';
import raft from '../../../protocols/raft/SPEC.md?raw';
import { parseInlineMarkdown } from '../../../core/markdown/markup.ts';
import { ALL_CHECK_TITLES } from '../../../core/checks/findings.ts';
import type { ProtocolName } from '../../../core/sim/config.ts';
import { Markup } from '../../kit/Markup.tsx';
import { parseSpecRules } from './rules.ts';
import './rules.css';

const RULES = { 'multi-paxos': parseSpecRules(paxos), raft: parseSpecRules(raft) };

export function RuleText({ code, protocol = 'multi-paxos' }: { readonly code: string; readonly protocol?: ProtocolName | undefined }) {
  const check = ALL_CHECK_TITLES[code];
  const rule = RULES[protocol].get(code) ?? (check && { code, about: 'A check', text: check });
  if (!rule) return null;
  return (
    <section className="rule">
      <h3>
        <span className="mono">{rule.code}</span> {rule.about}
      </h3>
      <p>
        <Markup nodes={parseInlineMarkdown(rule.text)} />
      </p>
    </section>
  );
}
