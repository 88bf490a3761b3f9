// Help drawer: essential shortcuts, a legend shared by all views, and a glossary.
import type { ReactNode } from 'react';
import { useOfflineReady } from '../../ui/state/offline.ts';
import { useRunState } from '../../ui/state/run-state.ts';
import { Section } from '../../ui/kit/Panel.tsx';
import { TimelineMarkerIcon, TIMELINE_MARKER_LABELS } from '../../ui/panels/timeline/marker-icons.tsx';
import { EssentialShortcuts } from './ShortcutList.tsx';
import { useLayoutMode } from '../../ui/kit/layout-mode.ts';
import { protocolHelpOf } from '../../protocols/help.ts';
import { useProtocolTexts } from '../../ui/state/protocol-texts.ts';
import { cellStateLabel } from '../../core/view/describe-log.ts';
import { CommandButton } from '../../ui/kit/CommandButton.tsx';
import './help.css';

export function HelpDrawer() {
  const offline = useOfflineReady();
  const help = useRunState((s) => protocolHelpOf(s.frame?.config));
  const t = useProtocolTexts();
  const phone = useLayoutMode() === 'phone';
  return (
    <>
      {!phone && (
        <Section title="Keys to begin with">
          <EssentialShortcuts />
          <CommandButton command="keys" />
        </Section>
      )}
      <Section title="Messages">
        <ul className="kit-stack help-signs">
          <LegendItem symbol={<Shape d="M9 2 L16 9 L9 16 L2 9 Z" />}>{help.election}</LegendItem>
          <LegendItem symbol={<Shape d="M9 2.500 a6.500 6.500 0 1 0 .01 0 Z" />}>{help.replication}</LegendItem>
          <LegendItem symbol={<Shape d="M5 5 h8 a4 4 0 0 1 0 8 h-8 a4 4 0 0 1 0 -8 Z" />}>A client’s request or answer</LegendItem>
          <LegendItem symbol={<Shape d="M3.500 3.500 h11 v11 h-11 Z" />}>Catching up</LegendItem>
          <LegendItem symbol={<Shape d="M9 6.500 a2.500 2.500 0 1 0 .01 0 Z" />}>Heartbeat</LegendItem>
        </ul>
        <p className="help-note">A hollow shape with a dashed line asks; a filled one with a solid line answers. {help.colors}</p>
      </Section>
      <Section title="On a node’s card">
        <p className="help-note">
          The bar below the log is the node’s disk: what is synced, what is only written, and the sync under way. The line at the lower edge
          is the election time-out. Each heartbeat fills it again. When it is empty, the node starts an election.
        </p>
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
          The row “In fact” shows {help.inFact}, even if no node knows it yet. The rows below show what each node knows.
        </p>
      </Section>
      <Section title="Marks on the time track">
        <ul className="kit-stack help-signs">
          {TIMELINE_MARKER_LABELS.filter(([kind]) => help.marks[kind] !== null).map(([kind, description]) => (
            <LegendItem key={kind} symbol={<TimelineMarkerIcon kind={kind} node={3} />}>
              {help.marks[kind] ?? description}
            </LegendItem>
          ))}
        </ul>
      </Section>
      <Section title="Words">
        <dl className="kit-stack help-words">
          {help.glossary.map(([word, description]) => (
            <div key={word}>
              <dt>{word}</dt>
              <dd>{description}</dd>
            </div>
          ))}
        </dl>
      </Section>
      <Section title="Paxos or Raft">
        <p className="help-note">Compares the messages, latency, elections and recovery of both protocols, and their terms and rules.</p>
        <CommandButton command="raft" label="Open the table" />
      </Section>
      {offline && (
        <Section title="Without a network">
          <p>Every file of Synod is kept on this device: this address opens without a network. Runs never leave the device anyway.</p>
        </Section>
      )}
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
