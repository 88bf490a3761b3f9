// The key to the symbols of the log, the cluster diagram and the timeline.
import type { ReactNode } from 'react';
import { capitalize } from '../../base/format.ts';
import { cellStateLabel, ENTRY_NOTATIONS, explainEntryText, groundTruthRowLabel } from '../../core/view/describe-log.ts';
import { protocolHelpOf } from '../../protocols/help.ts';
import { Section } from '../../ui/kit/Panel.tsx';
import { TimelineMarkerIcon, TIMELINE_MARKER_LABELS } from '../../ui/panels/timeline/marker-icons.tsx';
import { useProtocolTexts } from '../../ui/state/protocol-texts.ts';
import { useRunState } from '../../ui/state/run-state.ts';

export function HelpLegend(): ReactNode {
  const help = useRunState((s) => protocolHelpOf(s.frame?.config));
  const t = useProtocolTexts();
  return (
    <>
      <Section title="Log entries">
        <dl className="help-notation">
          {ENTRY_NOTATIONS.map(({ example, name }) => (
            <div key={example}>
              <dt className="mono" translate="no">
                {example}
              </dt>
              <dd>{`${capitalize(name)}: ${explainEntryText(example).slice(example.length + 1)}`}</dd>
            </div>
          ))}
        </dl>
      </Section>
      <Section title="Log cells">
        <ul className="kit-stack help-signs">
          {help.cells.map(([kind, description]) => (
            <LegendItem key={kind} symbol={<span className="help-cell" data-cell={kind} />}>
              <b>{cellStateLabel(kind, t)}</b> {description}
            </LegendItem>
          ))}
        </ul>
        <p className="help-note">
          {`The row “${groundTruthRowLabel(t)}” shows ${help.inFact}, even if no node knows them yet. The other rows show what each node knows.`}
        </p>
      </Section>
      <Section title="Messages">
        <ul className="kit-stack help-signs">
          <LegendItem symbol={<Shape d="M9 2 L16 9 L9 16 L2 9 Z" />}>{help.election}</LegendItem>
          <LegendItem symbol={<Shape d="M9 2.500 a6.500 6.500 0 1 0 .01 0 Z" />}>{help.replication}</LegendItem>
          <LegendItem symbol={<Shape d="M5 5 h8 a4 4 0 0 1 0 8 h-8 a4 4 0 0 1 0 -8 Z" />}>Client request or reply</LegendItem>
          <LegendItem symbol={<Shape d="M3.500 3.500 h11 v11 h-11 Z" />}>Catch-up</LegendItem>
          <LegendItem symbol={<Shape d="M9 6.500 a2.500 2.500 0 1 0 .01 0 Z" />}>Heartbeat</LegendItem>
        </ul>
        <p className="help-note">{`Requests are hollow and have a dashed line. Replies are filled and have a solid line. ${help.colors}`}</p>
      </Section>
      <Section title="Node cards">
        <p className="help-note">
          The bar below a node’s log shows its disk: synced records, unsynced records and the fsync in progress. The line at the bottom is
          the election timer. Each heartbeat resets the timer, and the node starts an election when it runs out.
        </p>
      </Section>
      <Section title="Timeline markers">
        <ul className="kit-stack help-signs">
          {TIMELINE_MARKER_LABELS.filter(([kind]) => help.marks[kind] !== null).map(([kind, description]) => (
            <LegendItem key={kind} symbol={<TimelineMarkerIcon kind={kind} node={3} />}>
              {help.marks[kind] ?? description}
            </LegendItem>
          ))}
        </ul>
      </Section>
    </>
  );
}

function LegendItem({ symbol, children }: { readonly symbol: ReactNode; readonly children: ReactNode }) {
  return (
    <li>
      <span className="help-picture">{symbol}</span>
      <span>{children}</span>
    </li>
  );
}

function Shape({ d }: { readonly d: string }) {
  return (
    <svg viewBox="0 0 18 18" aria-hidden>
      <path d={d} fill="none" stroke="var(--ink-2)" strokeWidth="1.8" />
    </svg>
  );
}
