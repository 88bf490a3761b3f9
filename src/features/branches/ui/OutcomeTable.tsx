// Table of two branches' outcomes, at a common time or at each branch's end. Differences are marked with text as well as color.
import { capitalize, pluralize } from '../../../base/format.ts';
import { useState } from 'react';
import type { BranchComparison, RunOutcomeSummary } from '../../../runtime/host/protocol.ts';
import { Segmented } from '../../../ui/kit/Segmented.tsx';
import { formatInteger, formatTime } from '../../../base/units.ts';
import type { ProtocolUiStrings } from '../../../core/narration/protocol-texts.ts';
import { useProtocolTexts } from '../../../ui/state/protocol-texts.ts';

type Pair = readonly [string, string];

export interface OutcomeRow {
  readonly label: string;
  readonly sides: Pair;
}

export function OutcomeTable({ comparison }: { readonly comparison: BranchComparison }) {
  const t = useProtocolTexts();
  const { sides, until } = comparison;
  const [when, setWhen] = useState<'meanwhile' | 'end'>('meanwhile');
  const unequal = sides[0].end.at !== sides[1].end.at;
  const rows = buildOutcomeRows(sides[0][when], sides[1][when], t);
  if (when === 'end' && comparison.slot !== null)
    rows.push({
      label: `${capitalize(t.chosen)} ${t.inSlot} ${comparison.slot.slot} (first difference)`,
      sides: comparison.slot.chosen,
    });
  return (
    <section className="kit-stack outcomes" aria-label="Outcome of each branch">
      <div className="kit-row-wrap outcomes-head">
        <h3>Outcome of each branch</h3>
        {unequal && (
          <Segmented
            bare
            label="Compare at"
            value={when}
            options={[
              { value: 'meanwhile', label: `Both at ${formatTime(until)} ms` },
              { value: 'end', label: 'End of each branch' },
            ]}
            onChange={setWhen}
          />
        )}
      </div>
      <table className="kit-table">
        <thead>
          <tr>
            <td />
            {sides.map((s) => (
              <th key={s.branch} scope="col">
                {s.name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ label, sides: [a, b] }) => (
            <tr key={label} data-differs={a !== b || undefined}>
              <th scope="row">
                {label}
                {a !== b && <span className="outcomes-mark">differs</span>}
              </th>
              <td>{a}</td>
              <td>{b}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** Builds one table row per outcome field, formatted the same way for both branches. */
export function buildOutcomeRows(a: RunOutcomeSummary, b: RunOutcomeSummary, t: ProtocolUiStrings): OutcomeRow[] {
  const row = (label: string, format: (o: RunOutcomeSummary) => string): OutcomeRow => ({ label, sides: [format(a), format(b)] });
  const nodes = [...new Set([...a.nodes, ...b.nodes].map((n) => n.node))].sort((x, y) => x - y);
  return [
    row('Last event', (o) => `${formatTime(o.at)} ms, after ${pluralize(o.event, 'event')}`),
    row('Leader', (o) => (o.leader === null ? 'none' : `n${o.leader.node} in ${t.nameBallot(o.leader.ballot)}`)),
    row(`${capitalize(t.chosen)} up to`, (o) => (o.chosen === 0 ? 'nothing' : `${t.slot} ${formatInteger(o.chosen)}`)),
    row('Client replies', (o) => formatInteger(o.acknowledged)),
    row('Elections', (o) => formatInteger(o.elections)),
    row('Messages', (o) => formatInteger(o.messages)),
    ...nodes.map((node) => row(`n${node}`, (o) => describeNode(o, node, t))),
    row('Invariants', (o) => (o.violation === '' ? 'all hold' : o.violation)),
  ];
}

function describeNode({ nodes }: RunOutcomeSummary, node: number, t: ProtocolUiStrings): string {
  const n = nodes.find((candidate) => candidate.node === node);
  if (n === undefined) return 'not in the cluster';
  const promised = n.promised === '' ? t.promised.none : `${t.promised.label} ${n.promised}`;
  if (n.status === 'crashed') return `crashed; ${promised}`;
  const applied = n.applied === 0 ? 'nothing applied' : `applied up to ${t.slot} ${formatInteger(n.applied)}, digest ${n.digest}`;
  return `${n.status === 'up' ? '' : `${n.status}; `}${promised}; ${applied}`;
}
