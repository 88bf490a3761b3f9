// Shows the details of the selected item and the actions available for it.
import { MousePointerClick } from 'lucide-react';
import { explainRequestId } from '../../../core/narration/described-event.ts';
import { formatEventNumber, formatAddress, formatTime, capitalize, nodeName, pluralize, phrase, type Terms } from '../../../base/index.ts';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { HiddenByQuestion } from '../../kit/HiddenByQuestion.tsx';
import { useUiState, type SelectedItem } from '../../state/ui-state.ts';
import { currentBranchKey, useRunState } from '../../state/engine/run-state.ts';
import type { Frame, ClientViewModel, NodeViewModel, LogCellViewModel } from '../../../core/view/frame.ts';
import { Panel, Section } from '../../kit/Panel.tsx';
import { modeOf, termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { describeClientFrame, describeNodeStatus } from '../../../core/view/describe-cluster.ts';
import {
  BallotLabel,
  InspectorActions,
  InspectorSummary,
  NodeName,
  PropertyList,
  seekAction,
  type PropertyEntry,
} from './PropertyList.tsx';
import { seekToEvent, selectItem } from '../../state/controls/actions.ts';
import { engine } from '../../state/engine/engine-client.ts';
import { Button } from '../../kit/Button.tsx';
import { useLatestReply } from '../../state/engine/use-reply.ts';
import { FlightDetails } from './FlightDetails.tsx';
import { DiskDetails } from './DiskDetails.tsx';
import { getNodeActions, listAllActions } from '../cluster/cluster-actions.ts';
import { optionalNodeProperties, oneValueNodeProperties } from './node-properties.ts';
import { LastRecovery, recoveryAction } from './LastRecovery.tsx';
import type { FollowerIndexes } from '../../../core/sim/types.ts';
import './inspector.css';
import { useState, type ReactNode } from 'react';
import type { WhyQuestion } from '../../../core/steps/why/answer-why.ts';
import type { StepPosition } from '../../../core/view/board/step.ts';
import { CauseList } from '../guided/WhyAnswer.tsx';
import { useMode, currentMode, useTerms } from '../../state/engine/run-mode.ts';

function SlotDetails({ slot, node, frame }: { readonly slot: number; readonly node: number | null; readonly frame: Frame }) {
  const i = slot - frame.log.first;
  const inView = i >= 0 && i < frame.log.count;
  return (
    <div className="kit-sections inspector-body">
      <div className="inspector-top">
        <WhySummary question={{ kind: 'slot', slot, node }} frame={frame} />
        <CommandButton command="explore" size="sm" label="What can still happen?" className="inspector-explore" />
      </div>
      {inView && (
        <Section title="At each node">
          <PropertyList
            short
            entries={frame.log.rows.map((row) => [
              <button
                key="n"
                type="button"
                className="inspector-link"
                onClick={() => selectItem({ kind: 'node', node: row.node })}
                data-current={row.node === node || undefined}
              >
                <NodeName id={row.node} />
              </button>,
              <CellSummary key="h" cell={row.cells[i]!} />,
            ])}
          />
        </Section>
      )}
    </div>
  );
}

const cellSummaries = (t: Terms): Readonly<Record<LogCellViewModel['state'], string>> => ({
  empty: 'nothing',
  written: `${t.vote.singular} written, not synced`,
  voted: `${t.vote.singular} synced`,
  chosen: `known to be ${t.choose.participle}`,
  applied: 'applied',
  folded: `compacted into the ${t.checkpoint.singular}`,
  gap: `gap: no value here, but the node knows of later ${t.entry.plural}`,
});

function CellSummary({ cell }: { readonly cell: LogCellViewModel }) {
  const t = useTerms();
  if (cell.state === 'empty' || cell.state === 'gap' || cell.state === 'folded')
    return <span className="inspector-none">{cellSummaries(t)[cell.state]}</span>;
  return (
    <>
      <b>{cell.text}</b> {cellSummaries(t)[cell.state]}
      {cell.ballot !== null && (
        <>
          , {t.stored.ballot} <BallotLabel of={cell.ballot} />
        </>
      )}
    </>
  );
}

function NodeDetails({ id, frame }: { readonly id: number; readonly frame: Frame }) {
  const node = frame.nodes.find((n) => n.id === id);
  if (node === undefined)
    return (
      <InspectorSummary>
        There is no {nodeName(id)} in this cluster, which has{' '}
        {frame.nodes.length === 1 ? 'one node' : `${nodeName(1)} to ${nodeName(frame.nodes.length)}`}.
      </InspectorSummary>
    );
  return (
    <div className="kit-sections inspector-body">
      <div className="inspector-top">
        <p className="inspector-state">
          <span className="inspector-dot" data-node={id} data-status={node.status} aria-hidden />
          {capitalize(describeNodeStatus(node))}
        </p>
        <WhySummary
          question={{ kind: 'node', node: id }}
          frame={frame}
          fallback={<InspectorSummary>{node.waitsFor || 'Idle.'}</InspectorSummary>}
        />
        <InspectorActions label={`Actions on ${nodeName(id)}`} actions={listAllActions(getNodeActions(node, frame))} />
      </div>
      <Section title="Node state" note={node.status === 'crashed' ? 'read from disk; memory was lost' : undefined}>
        <PropertyList
          entries={modeOf(frame.config).hasProposers ? oneValueNodeProperties(node, frame) : protocolStateEntries(node, frame)}
        />
      </Section>
      {node.followers !== undefined && node.followers.length > 0 && <FollowerTable followers={node.followers} />}
      <LastRecovery node={id} event={frame.event} />
      <DiskDetails node={node} config={frame.config} />
      <div>
        <CommandButton command="records" size="sm" />
      </div>
    </div>
  );
}

function protocolStateEntries(n: NodeViewModel, frame: Frame): PropertyEntry[] {
  const t = termsOf(n);
  const facts: PropertyEntry[] = [[capitalize(t.promised.status), <BallotLabel key="b" of={n.promised} none="nothing yet" />]];
  if (n.votedFor !== undefined)
    facts.push([
      <code key="v">votedFor</code>,
      n.votedFor === 0 ? <span className="inspector-none">none</span> : <NodeName key="n" id={n.votedFor} />,
    ]);
  if (n.status !== 'crashed')
    facts.push([
      'Known leader',
      n.leader === 0 ? <span className="inspector-none">none</span> : n.leader === n.id ? 'itself' : <NodeName key="n" id={n.leader} />,
    ]);
  facts.push([`${capitalize(t.choose.participle)} up to`, describeSlotLag(n.commitIndex, frame.log.commitIndex, t)]);
  if (n.witness === true) facts.push(['State machine', `none (a witness only ${phrase('votes:verb')})`]);
  else if (n.status !== 'crashed') facts.push(['Applied up to', describeSlotLag(n.appliedIndex, n.commitIndex, t)]);
  if (n.promises !== null)
    facts.push([
      capitalize(t.promise.plural),
      `${n.promises.from.map(nodeName).join(', ') || 'none'}${n.promises.needed === null ? '' : ` of ${n.promises.needed} needed`}`,
    ]);
  if (n.queued > 0) facts.push(['Queued requests', String(n.queued)]);
  facts.push(...optionalNodeProperties(n, frame));
  if (n.cutTo.length > 0) facts.push(['Links cut to', n.cutTo.map(nodeName).join(', ')]);
  return facts;
}

function describeSlotLag(slot: number, reference: number, t: Terms): string {
  const at = slot === 0 ? 'nothing' : `${t.slot.singular} ${slot}`;
  return slot < reference ? `${at}, ${reference - slot} behind` : at;
}

function EventDetails({ event }: { readonly event: number }) {
  const { reply, error } = useLatestReply(event, () => engine.request('events', { from: event, count: 1 }));
  if (reply === null) return <InspectorSummary>{error === '' ? 'Loading…' : error}</InspectorSummary>;
  const [e] = reply;
  if (e === undefined) return <InspectorSummary>{`There is no event ${formatEventNumber(event)} in this branch.`}</InspectorSummary>;
  const { cause, recovered = [] } = e;
  const actions = [seekAction('Go to this event', event, 'this event')];
  if (cause !== null) {
    const run = (): void => selectItem({ kind: 'event', event: cause });
    actions.push({ label: `Because of ${e.causeText}`, sentence: 'Selects the event that caused this one.', run });
  }
  if (recovered.length > 0) actions.push(recoveryAction(event));
  return (
    <div className="kit-sections inspector-body">
      <div className="inspector-top">
        <InspectorSummary>{e.text}</InspectorSummary>
        <InspectorActions actions={actions} />
      </div>
      <PropertyList
        entries={[
          ['Time', `${formatTime(e.at)} ms`],
          ['Where', e.actor === 0 ? 'the simulator' : formatAddress(e.actor)],
          ...(e.command === undefined ? [] : [['Request ID', explainRequestId(e.command)] as const]),
          ['Rules', e.rules.length === 0 ? 'none' : e.rules.join(' ')],
        ]}
      />
    </div>
  );
}

function ClientDetails({ id, frame }: { readonly id: number; readonly frame: Frame }) {
  const sessions = frame.clients.filter((c) => c.id === id);
  if (sessions.length === 0) return <InspectorSummary>{formatAddress(id)} has not sent a request yet.</InspectorSummary>;
  return (
    <div className="kit-sections inspector-body">
      <div className="inspector-top">
        <WhySummary question={{ kind: 'client', client: id }} frame={frame} fallback={null} />
      </div>
      {sessions.map((c, i) => (
        <Session key={c.session} client={c} frame={frame} first={i === 0} />
      ))}
    </div>
  );
}

function Session({ client: c, frame, first }: { readonly client: ClientViewModel; readonly frame: Frame; readonly first: boolean }) {
  const facts: PropertyEntry[] = [
    ['Request', `number ${c.sequence}: ${c.operation === '' ? 'none yet' : c.operation}`],
    ['Sends to', <NodeName key="n" id={c.to} />],
    ...(c.state === 'idle'
      ? []
      : ([['Attempt', `${c.attempt}${c.attempt === 1 ? '' : ' (a retry with the same request number)'}`]] as const)),
    ['Last reply', c.last === '' ? 'none yet' : c.last],
    ['Acknowledged', pluralize(c.acknowledged, 'command')],
  ];
  return (
    <Section title={first ? `${c.name}, ${STATE_LABELS[c.state]}` : `Session ${c.name}, ${STATE_LABELS[c.state]}`}>
      <InspectorSummary tone={c.state === 'unknown' ? 'warn' : 'plain'}>{describeClientFrame(c, frame.at)}</InspectorSummary>
      <PropertyList entries={facts} />
    </Section>
  );
}

const STATE_LABELS = { idle: 'idle', waiting: 'waiting', unknown: 'outcome unknown' } as const;

export function Inspector() {
  const selection = useUiState((c) => c.selection);
  const frame = useRunState((s) => s.frame);
  const title = selection === null ? 'Selected' : titleOf(selection, termsOf(frame?.config));
  return (
    <Panel title={title} className="inspector">
      <HiddenByQuestion source="inspector">
        {selection === null || frame === null ? <NoSelection /> : <Details selection={selection} frame={frame} />}
      </HiddenByQuestion>
    </Panel>
  );
}

function titleOf(s: SelectedItem, t: Terms): string {
  switch (s.kind) {
    case 'node':
      return `Node ${nodeName(s.node)}`;
    case 'flight':
      return 'Message';
    case 'slot':
      return currentMode().hasLog ? `${capitalize(t.slot.singular)} ${s.slot}` : 'The value';
    case 'client':
      return `Client ${formatAddress(s.client)}`;
    case 'event':
      return `Event ${formatEventNumber(s.event)}`;
  }
}

function NoSelection() {
  const t = useTerms();
  const items = useMode().hasLog
    ? `a node, message or client in the cluster, or ${t.entry.withArticle} in the log,`
    : 'a node or a message';
  return <EmptyState icon={MousePointerClick} title="Nothing is selected" text={`Select ${items} to see its state and actions.`} />;
}

function Details({ selection, frame }: { readonly selection: SelectedItem; readonly frame: Frame }) {
  switch (selection.kind) {
    case 'node':
      return <NodeDetails key={selection.node} id={selection.node} frame={frame} />;
    case 'flight':
      return <FlightDetails key={selection.flight} id={selection.flight} sentBy={selection.sentBy ?? null} frame={frame} />;
    case 'slot':
      return <SlotDetails key={selection.slot} slot={selection.slot} node={selection.node} frame={frame} />;
    case 'client':
      return <ClientDetails key={selection.client} id={selection.client} frame={frame} />;
    case 'event':
      return <EventDetails key={selection.event} event={selection.event} />;
  }
}

const VARIABLES = ['nextIndex', 'matchIndex'] as const;

/** A Raft leader's nextIndex and matchIndex for each follower. */
function FollowerTable({ followers }: { readonly followers: readonly FollowerIndexes[] }) {
  return (
    <Section title="Followers">
      <table className="inspector-followers" aria-label="Replication state of each follower">
        <thead>
          <tr>
            <th scope="col">Server</th>
            {VARIABLES.map((name) => (
              <th key={name} scope="col">
                <code>{name}</code>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {followers.map((follower) => (
            <tr key={follower.node}>
              <th scope="row">
                <NodeName id={follower.node} />
              </th>
              {VARIABLES.map((name) => (
                <td key={name}>{follower[name]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="kit-fine-print">nextIndex advances when the leader sends an entry, and matchIndex when the follower acknowledges it.</p>
    </Section>
  );
}

interface WhySummaryProps {
  readonly question: WhyQuestion;
  readonly frame: Frame;
  readonly fallback?: ReactNode;
}

/** The answer to "Why?" for the selected item. Playback is too fast for answers, so it shows `fallback`. */
function WhySummary({ question, frame: { event }, fallback }: WhySummaryProps) {
  const branch = useRunState((s) => currentBranchKey(s.run));
  const isAnswerable = !useRunState((s) => s.playing);
  const [origin, setOrigin] = useState<{ readonly event: number; readonly branch: string } | null>(null);
  const { reply: answer, error } = useLatestReply(isAnswerable ? `${JSON.stringify(question)} ${branch} ${event}` : '', () =>
    isAnswerable ? engine.request('why', { question }) : Promise.resolve(null),
  );
  if (answer === null || error !== '') return <>{fallback}</>;
  const canReturn = origin?.branch === branch && origin.event > event;
  const visit = (to: StepPosition): Promise<void> => {
    if (!canReturn) setOrigin({ event, branch });
    return seekToEvent(to.event);
  };
  return (
    <>
      <InspectorSummary>{[answer.state.headline, ...answer.state.sentences].join(' ')}</InspectorSummary>
      <CauseList answer={answer} onVisit={visit} />
      {canReturn && (
        <Button size="sm" onClick={() => void seekToEvent(origin.event).then(() => setOrigin(null))}>
          Back to the question
        </Button>
      )}
    </>
  );
}
