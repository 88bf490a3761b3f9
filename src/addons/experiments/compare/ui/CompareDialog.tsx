// Dialog that compares the protocols by live measurement, with one tab per question and a terminology tab.
import { useLayoutEffect } from 'react';
import { Download, GitCompareArrows, Link, Play } from 'lucide-react';
import { downloadText } from '../../../../ui/state/sharing/download.ts';
import {
  comparisonFragment,
  defaultProtocolComparison,
  reportAsMarkdown,
  comparisonClusterOfRun,
  MIN_COMPARISON_NODES,
  toComparisonCluster,
  MAX_COMPARISON_SEEDS,
  type ComparisonReport,
  type ComparisonTable,
  type ComparisonTopicId,
  type ProtocolComparison,
  type ReportCell,
} from '../model/comparison.ts';
import { copyMeasurementLink } from '../../sweep/state/measurement-links.ts';
import {
  openComparedRun,
  showComparisonTab,
  useProtocolComparison,
  startComparison,
  type CompareTab,
} from '../state/protocol-comparison.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { openProtocolWhatIf } from '../../what-if/state/side-by-side.ts';
import { Button, IconButton } from '../../../../ui/kit/Button.tsx';
import { Dialog } from '../../../../ui/kit/Dialog.tsx';
import { Segmented } from '../../../../ui/kit/ChoiceControls.tsx';
import { NumberField } from '../../../../ui/kit/Field.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import type { WorldConfig } from '../../../../core/sim/types.ts';
import { settingsForRegions } from '../../../../core/sim/config/deployments.ts';
import { hasRegions, regionPlacementOf } from '../../../../core/sim/cluster/regions.ts';
import { RegionEditor } from '../../../../ui/panels/regions/RegionEditor.tsx';
import { MIN_SEEDS } from '../../../../core/metrics/seed-statistics.ts';
import { TableHead, TextList } from '../../../../ui/kit/Lists.tsx';
import { formatTime, pluralize, phrase, perNotation } from '../../../../base/index.ts';
import { measureProtocolDifferences, type ProtocolDifferenceMetric } from './topic-measurements.ts';
import { protocolDifferences, type ProtocolDifferenceName } from './comparison-topics.ts';
import './compare.css';
import './raft.css';

/** Form for a comparison's cluster and seed count. Every change starts a new measurement. */
function CompareForm({ comparison }: { readonly comparison: ProtocolComparison }) {
  const { topic, cluster, seeds } = comparison;
  const run = useRunState((s) => s.frame?.config);
  const measure = (config: Partial<WorldConfig>): void => startComparison({ ...comparison, cluster: toComparisonCluster(config) });
  // A preset resets the cluster to one node per region, with timeouts suited to its distances.
  const choosePreset = (regions: string): void => {
    const preset = settingsForRegions(regions);
    measure(hasRegions(preset) ? { ...preset, nodes: regionPlacementOf(preset).nodes.length } : {});
  };
  return (
    <div className="kit-stack-loose protocols-form" role="group" aria-label="Comparison settings">
      {topic !== 'outages' && (
        <>
          <RegionEditor
            config={{ ...cluster, clients: regionPlacementOf(cluster).clients.length }}
            required={topic === 'leader'}
            disabled={false}
            onPreset={choosePreset}
            onChange={(change) => measure({ ...cluster, ...change })}
          />
          <NumberField
            label="Nodes"
            value={cluster.nodes}
            min={MIN_COMPARISON_NODES}
            max={9}
            onCommit={(nodes) => measure({ ...cluster, nodes })}
          />
        </>
      )}
      <NumberField
        label="Seeds"
        value={seeds}
        min={1}
        max={MAX_COMPARISON_SEEDS}
        sentence={`Each case runs once per seed. A comparison needs at least ${MIN_SEEDS} seeds. Press ▷ in a table to open a run.`}
        onCommit={(n) => startComparison({ ...comparison, seeds: n })}
      />
      {run !== undefined && (topic === 'costs' || (topic === 'leader' && hasRegions(run))) && (
        <Button
          tooltip="Copies the nodes, regions, delays, fsync latency and timeouts"
          onClick={() => measure(comparisonClusterOfRun(run))}
        >
          Use this run’s settings
        </Button>
      )}
      <Button onClick={() => startComparison(defaultProtocolComparison(topic))}>Reset</Button>
    </div>
  );
}

/** A table of a comparison report. A cell with an associated run has a button that opens it. */
function ReportTable({ table: { title, head, rows } }: { readonly table: ComparisonTable }) {
  // ARIA roles preserve the table semantics on phones, where CSS displays the rows as cards.
  return (
    <table className="kit-table protocols-table" role="table" data-wordy={head.length <= 4 || undefined}>
      <caption>{title}</caption>
      <TableHead columns={head} />
      <tbody role="rowgroup">
        {rows.map(([first, ...cells]) => (
          <tr key={first!.text} role="row">
            <th scope="row" role="rowheader">
              <CellContent cell={first!} />
            </th>
            {cells.map((cell, i) => (
              <td key={i} role="cell" data-column={head[i + 1]} data-prose={cell.isProse}>
                <CellContent cell={cell} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function CellContent({ cell: { text, details = [], tone, run } }: { readonly cell: ReportCell }) {
  return (
    <>
      <span className="protocols-cell" data-tone={tone}>
        {text}
        {run !== undefined && (
          <IconButton icon={Play} size="sm" variant="quiet" label={`Open the run “${run.title}”`} onClick={() => openComparedRun(run)} />
        )}
      </span>
      {details.map((line) => (
        <small key={line}>{line}</small>
      ))}
    </>
  );
}

const TABS = { leader: 'Leader and regions', costs: 'Paxos or Raft', outages: 'Partial connectivity', words: 'Terms and rules' };

/** `first` is the initial tab. Defaults to the tab shown last. */
export function CompareDialog({ first }: { readonly first?: CompareTab }) {
  const { tab, topics } = useProtocolComparison();
  const isRaft = useRunState((s) => s.frame?.config.protocol === 'raft');
  useLayoutEffect(() => showComparisonTab(first ?? useProtocolComparison.getState().tab), [first]);
  const topicState = tab === 'words' ? undefined : topics[tab];
  return (
    <Dialog
      title="Compare"
      width="full"
      actions={
        <>
          <Button icon={GitCompareArrows} onClick={openProtocolWhatIf}>
            What if this run used {isRaft ? 'Multi-Paxos' : 'Raft'}?
          </Button>
          {topicState !== undefined && (
            <ShareButtons comparison={topicState.comparison} report={topicState.report?.ok === true ? topicState.report.value : null} />
          )}
        </>
      }
    >
      <div className="protocols">
        <Segmented label="What to compare" bare value={tab} options={TABS} onChange={showComparisonTab} />
        {tab === 'words' ? (
          <div className="protocols-report">
            <ReportTable table={makeTerminologyTable()} />
            <RuleComparisonTable />
          </div>
        ) : (
          <TopicPanel key={tab} topic={tab} />
        )}
      </div>
    </Dialog>
  );
}

function TopicPanel({ topic }: { readonly topic: ComparisonTopicId }) {
  const { topics, runs } = useProtocolComparison();
  const topicState = topics[topic];
  if (topicState === undefined) return null;
  const { comparison, report } = topicState;
  return (
    <div className="protocols-topic" data-topic={topic}>
      {/* The settings start collapsed in the single-column layout, so that the result is visible. */}
      <details open={!matchMedia('(max-width: 60rem)').matches}>
        <summary>Settings</summary>
        <CompareForm comparison={comparison} />
      </details>
      <div className="protocols-report">
        {report === null && <Status progress>Measuring. Runs completed: {runs}.</Status>}
        {report?.ok === false && <p role="alert">{report.error}</p>}
        {report?.ok === true && <ReportView report={report.value} />}
      </div>
    </div>
  );
}

function ReportView({ report: { question, answer, tables, notes } }: { readonly report: ComparisonReport }) {
  return (
    <>
      <h3>{question}</h3>
      <Status className="protocols-answer">{answer}</Status>
      {tables.map((table) => (
        <ReportTable key={table.title} table={table} />
      ))}
      <TextList className="kit-stack protocols-notes" items={notes} />
    </>
  );
}

function ShareButtons({ comparison, report }: { readonly comparison: ProtocolComparison; readonly report: ComparisonReport | null }) {
  const save = (): void => downloadText(`comparison-${comparison.topic}.md`, reportAsMarkdown(comparison, report!), 'text/markdown');
  return (
    <>
      <Button icon={Download} disabled={report === null} onClick={save}>
        Save as Markdown
      </Button>
      <Button icon={Link} disabled={report === null} onClick={() => void copyMeasurementLink(comparisonFragment(comparison), save)}>
        Copy a link
      </Button>
    </>
  );
}

const terminologyRows = perNotation((): readonly (readonly [paxos: string, raft: string, difference: string])[] => [
  [phrase('ballot'), 'term', `A ${phrase('ballot')} belongs to one node. Several candidates can share a term; at most one wins it.`],
  ['Phase 1, Prepare', 'election, RequestVote', 'Any Multi-Paxos node can win. A Raft candidate needs an up-to-date log.'],
  ['promise', 'vote', 'A promise reports the entries that the node has accepted. A Raft vote carries no entries.'],
  ['Phase 2, Accept', 'log replication, AppendEntries', 'Slots are accepted in any order. Entries are appended in order.'],
  [
    `${phrase('vote')}, Accepted`,
    'stored entry, AppendReply',
    `A Multi-Paxos ${phrase('vote:counted')} is for an entry, and a Raft vote is for a candidate.`,
  ],
  ['chosen', 'committed', 'A slot is chosen independently. An entry is committed with all entries before it.'],
  ['slot', 'log index', 'A Multi-Paxos log can have gaps. A Raft log cannot.'],
  ['Heartbeat', 'AppendEntries without entries', 'Raft’s heartbeat also checks that the logs match.'],
  ['checkpoint', 'snapshot', 'No difference. Both save the state up to an entry, so that the log can be truncated.'],
  ['quorum read', 'ReadIndex', 'No difference. The leader confirms that it is still the leader, then replies.'],
  ['node, acceptor', 'server', 'Paxos names the roles of a node: proposer, acceptor and learner.'],
]);

/** Corresponding Multi-Paxos and Raft terms, and how they differ. */
const makeTerminologyTable = (): ComparisonTable => ({
  title: 'Corresponding terms',
  head: ['Multi-Paxos', 'Raft', 'Difference'],
  rows: terminologyRows().map(([paxos, raft, difference]) => [{ text: paxos }, { text: raft }, { text: difference }]),
});

// Compares the rules of Multi-Paxos and Raft, with measurements if the current run uses Multi-Paxos. On narrow pages CSS displays the rows
// as cards; explicit ARIA roles preserve the table semantics.
function RuleComparisonTable() {
  const frame = useRunState((s) => s.frame);
  const paxos = frame?.config.protocol === 'raft' ? null : frame;
  const measured = paxos && measureProtocolDifferences(paxos);
  return (
    <>
      <h3>Rules that differ</h3>
      {paxos !== null && (
        <p className="raft-when">
          The measurements cover this run up to the current event: {formatTime(paxos.at)} ms, {pluralize(paxos.event, 'event')}.
        </p>
      )}
      <table className="kit-table raft" role="table">
        <caption className="unseen">Rules that differ</caption>
        <TableHead columns={['Topic', 'Multi-Paxos', 'Raft']} />
        <tbody role="rowgroup">
          {(Object.keys(protocolDifferences()) as ProtocolDifferenceName[]).map((name) => (
            <RuleRow key={name} name={name} measured={measured?.[name]} />
          ))}
        </tbody>
      </table>
      <p className="raft-source">
        Raft by Ongaro and Ousterhout, <cite>In Search of an Understandable Consensus Algorithm</cite>, 2014, extended version. Identifiers
        such as L3 refer to Synod’s Multi-Paxos specification.
      </p>
    </>
  );
}

function RuleRow({ name, measured }: { readonly name: ProtocolDifferenceName; readonly measured: ProtocolDifferenceMetric | undefined }) {
  const topic = protocolDifferences()[name];
  return (
    <tr role="row" data-topic={name}>
      <th scope="row" role="rowheader">
        {topic.title}
      </th>
      <td role="cell" data-column="Multi-Paxos">
        <p>{topic.paxos}</p>
        {measured !== undefined && (
          <p className="raft-figure" data-seen={measured.figure !== null || undefined}>
            <b>{measured.figure ?? 'Not seen yet.'} </b>
            <span>{measured.explanation}</span>
          </p>
        )}
      </td>
      <td role="cell" data-column="Raft">
        <p>{topic.raft}</p>
        <p className="raft-rule">{topic.source}</p>
      </td>
    </tr>
  );
}
