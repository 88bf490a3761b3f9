// Dialog that compares the protocols by live measurement, with one tab per question and a terminology tab.
import { useLayoutEffect } from 'react';
import { Download, GitCompareArrows, Link } from 'lucide-react';
import type { ProtocolComparison, ComparisonReport, ComparisonTopicId } from '../model/comparison.ts';
import { comparisonFragment } from '../model/comparison-link.ts';
import { reportAsMarkdown } from '../model/markdown.ts';
import { closeDialog } from '../../../ui/state/ui-state.ts';
import { downloadText } from '../../../ui/state/run-files.ts';
import { copyMeasurementLink } from '../../sweep/state/measurement-links.ts';
import { showComparisonTab, useProtocolComparison, type CompareTab } from '../state/protocol-comparison.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { openProtocolWhatIf } from '../../what-if/state/side-by-side.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { Segmented, type ChoiceOption } from '../../../ui/kit/Segmented.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { RuleComparisonTable } from './RuleComparisonTable.tsx';
import { CompareForm } from './CompareForm.tsx';
import { ReportTable } from './ReportTable.tsx';
import { TERMINOLOGY_TABLE } from './terminology.ts';
import './compare.css';

const TABS: readonly ChoiceOption<CompareTab>[] = [
  { value: 'leader', label: 'Leader and regions' },
  { value: 'costs', label: 'Paxos or Raft' },
  { value: 'outages', label: 'Partial connectivity' },
  { value: 'words', label: 'Words and rules' },
];

/** `first` is the initial tab. Defaults to the tab shown last. */
export function CompareDialog({ first }: { readonly first?: CompareTab }) {
  const { tab, topics } = useProtocolComparison();
  const isRaft = useRunState((s) => s.frame?.config.protocol === 'raft');
  useLayoutEffect(() => showComparisonTab(first ?? useProtocolComparison.getState().tab), [first]);
  const topicState = tab === 'words' ? undefined : topics[tab];
  return (
    <Dialog
      open
      onClose={closeDialog}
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
            <ReportTable table={TERMINOLOGY_TABLE} />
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
        {report === null && <Status progress>Measuring. Runs done: {runs}.</Status>}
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
      <ul className="protocols-notes">
        {notes.map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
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
