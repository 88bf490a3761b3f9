// Dialog that compares the protocols by live measurement, with one tab per question and a terminology tab.
import { useLayoutEffect } from 'react';
import { Download, GitCompareArrows, Link } from 'lucide-react';
import type { Comparison, Report, Topic } from '../model/comparison.ts';
import { comparisonFragment } from '../model/links.ts';
import { reportAsMarkdown } from '../model/markdown.ts';
import { closeDialog } from '../../../ui/state/choices.ts';
import { download } from '../../../ui/state/files.ts';
import { copyMeasurementLink } from '../state/measurement-links.ts';
import { showTab, useComparison, type CompareTab } from '../state/protocol-comparison.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { openSideBySide } from '../../what-if/state/side-by-side.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { Segmented, type Option } from '../../../ui/kit/Segmented.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { RuleTable } from './RuleTable.tsx';
import { CompareForm } from './CompareForm.tsx';
import { ReportTable } from './ReportTable.tsx';
import { WORDS } from './words.ts';
import './compare.css';

const TABS: readonly Option<CompareTab>[] = [
  { value: 'leader', label: 'Leader and regions' },
  { value: 'costs', label: 'Paxos or Raft' },
  { value: 'outages', label: 'Partial connectivity' },
  { value: 'words', label: 'Words and rules' },
];

/** `first` is the initial tab. Defaults to the tab shown last. */
export function CompareDialog({ first }: { readonly first?: CompareTab }) {
  const { tab, topics } = useComparison();
  const isRaft = useRunState((s) => s.frame?.config.protocol === 'raft');
  useLayoutEffect(() => showTab(first ?? useComparison.getState().tab), [first]);
  const asked = tab === 'words' ? undefined : topics[tab];
  return (
    <Dialog
      open
      onClose={closeDialog}
      title="Compare"
      width="full"
      actions={
        <>
          <Button icon={GitCompareArrows} onClick={openSideBySide}>
            What if this run used {isRaft ? 'Multi-Paxos' : 'Raft'}?
          </Button>
          {asked !== undefined && <Share comparison={asked.comparison} report={asked.report?.ok === true ? asked.report.value : null} />}
        </>
      }
    >
      <div className="protocols">
        <Segmented label="What to compare" bare value={tab} options={TABS} onChange={showTab} />
        {tab === 'words' ? (
          <div className="protocols-report">
            <ReportTable table={WORDS} />
            <RuleTable />
          </div>
        ) : (
          <Measured key={tab} topic={tab} />
        )}
      </div>
    </Dialog>
  );
}

function Measured({ topic }: { readonly topic: Topic }) {
  const { topics, runs } = useComparison();
  const asked = topics[topic];
  if (asked === undefined) return null;
  const { comparison, report } = asked;
  return (
    <div className="protocols-topic" data-topic={topic}>
      {/* Collapsed in the single-column layout so that the result is visible. */}
      <details open={!matchMedia('(max-width: 60rem)').matches}>
        <summary>Settings</summary>
        <CompareForm comparison={comparison} />
      </details>
      <div className="protocols-report">
        {report === null && <Status progress>Measuring. Runs done: {runs}.</Status>}
        {report?.ok === false && <p role="alert">{report.error}</p>}
        {report?.ok === true && <Answer report={report.value} />}
      </div>
    </div>
  );
}

function Answer({ report: { question, answer, tables, notes } }: { readonly report: Report }) {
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

function Share({ comparison, report }: { readonly comparison: Comparison; readonly report: Report | null }) {
  const save = (): void => download(`comparison-${comparison.topic}.md`, reportAsMarkdown(comparison, report!), 'text/markdown');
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
