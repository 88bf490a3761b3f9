// The side-by-side view. It covers the page, and leaves the open run at its step.
import { CircleAlert, Ellipsis, EqualNot, GitCompareArrows } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { ComparisonFrame } from '../../../core/compare/comparison.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { Button, ToolButton } from '../../../ui/kit/Button.tsx';
import { Segmented } from '../../../ui/kit/ChoiceControls.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { useLayoutMode } from '../../../ui/kit/layout-mode.ts';
import { Menu } from '../../../ui/kit/Menu.tsx';
import { ErrorMessage } from '../../../ui/kit/Status.tsx';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { useCurrentBookmark } from '../../../ui/state/lecture/open-question.ts';
import { refuseDuringQuestion } from '../../../ui/state/lecture/question-guard.ts';
import { cancelAnnouncement, MAX_HEADLINE_BACKLOG_MS, queueAnnouncement } from '../../../ui/state/page/announcements.ts';
import { pausePlayback } from '../../../ui/state/playback/playback.ts';
import { loadComparison, stopComparison, useComparisonLoad } from '../state/comparison-player.ts';
import { closeComparison, type ComparisonButton, type ComparisonRequest } from '../state/open-comparison.ts';
import { setSummaryOpen, useShownComparison, type ShownComparison } from '../state/shown-comparison.ts';
import type { ComparedView } from './ComparedSide.tsx';
import { ComparisonBoards, ComparisonCaption, ComparisonOutcome, useArrangement } from './ComparisonBoards.tsx';
import { ComparisonControls } from './ComparisonControls.tsx';
import { ComparisonSummary, hasSummary } from './ComparisonSummary.tsx';

const SUMMARY_BUTTON: ComparisonButton = { label: 'Summary', run: () => setSummaryOpen(true) };

export function ComparisonDialog({ request }: { readonly request: ComparisonRequest }) {
  const { shown } = useShownComparison();
  const isPlaying = useRunState((s) => s.playing);
  const isAsking = useCurrentBookmark()?.isOpen === true;
  useEffect(() => {
    if (isPlaying) void pausePlayback();
  }, [isPlaying]);
  useEffect(() => {
    // The runs go on past the question, so they would give its answer away.
    if (isAsking && refuseDuringQuestion('You can compare runs once the answer is shown.')) return closeComparison();
    void loadComparison(request);
    return stopComparison;
  }, [request, isAsking]);
  // The summary's button follows the verdict. Without a verdict, it would take a line of its own.
  const hasSummaryButton = shown !== null && hasSummary(request) && (request.verdict ?? []).length === 0;
  const buttons = [...(hasSummaryButton ? [SUMMARY_BUTTON] : []), ...(request.buttons ?? [])];
  return (
    <Dialog title={request.title} width="page" onClose={closeComparison} tools={<HeaderButtons buttons={buttons} />}>
      {shown === null ? <LoadStatus request={request} /> : <LoadedComparison request={request} shown={shown} />}
    </Dialog>
  );
}

const RequestButton = ({ label, run }: ComparisonButton) => (
  <Button size="sm" onClick={() => void run()}>
    {label}
  </Button>
);

function HeaderButtons({ buttons }: { readonly buttons: readonly ComparisonButton[] }) {
  const mode = useLayoutMode();
  if (buttons.length === 0 || mode === 'desk' || mode === 'wide') return buttons.map((button, i) => <RequestButton key={i} {...button} />);
  return (
    <Menu items={buttons} align="end">
      <ToolButton icon={Ellipsis} label="More" />
    </Menu>
  );
}

function LoadStatus({ request }: { readonly request: ComparisonRequest }) {
  const { progress, error } = useComparisonLoad();
  if (error !== null)
    return (
      <div className="comparison-status">
        <CircleAlert className="kit-empty-icon" aria-hidden />
        <p className="kit-empty-title">The runs could not be compared</p>
        <ErrorMessage text={error} />
        <Button onClick={() => void loadComparison(request)}>Try again</Button>
      </div>
    );
  return (
    <div className="comparison-status" data-loading>
      <GitCompareArrows className="kit-empty-icon" aria-hidden />
      <p className="kit-empty-title">Replaying both runs</p>
      <progress aria-label="Replaying both runs" value={progress} />
      <Button onClick={closeComparison}>Cancel</Button>
    </div>
  );
}

function LoadedComparison({ request, shown }: { readonly request: ComparisonRequest; readonly shown: ShownComparison }) {
  const { frame } = shown;
  const isPhone = useLayoutMode() === 'phone';
  const [phoneView, setPhoneView] = useState<ComparedView>('cluster');
  // The nodes of Paxos for one value include the acceptors' table.
  const hasSwitch = isPhone && modeOf(frame.frames[0].config).hasLog;
  const [left, right] = (request.sideButtons ?? []).map(
    (button, side) => button && <RequestButton label={button.label} run={() => button.run(frame.frames[side]!.event)} />,
  );
  useCaptionAnnouncement(frame);
  return (
    <div className="comparison" data-phone={isPhone || undefined}>
      <ComparisonOutcome shown={shown}>
        {hasSummary(request) && (
          <Button variant="link" onClick={() => void SUMMARY_BUTTON.run()}>
            {SUMMARY_BUTTON.label}
          </Button>
        )}
      </ComparisonOutcome>
      <ComparisonBoards shown={shown} view={hasSwitch ? phoneView : 'both'} buttons={[left, right]} />
      <div className="comparison-footer">
        <ComparisonCaption frame={frame} />
        <ComparisonControls frame={frame}>
          {hasSwitch && <ViewSwitch frame={frame} view={phoneView} onChange={setPhoneView} />}
        </ComparisonControls>
      </div>
      {shown.isSummaryOpen && <ComparisonSummary texts={request} />}
    </div>
  );
}

function useCaptionAnnouncement({ stop, captions }: ComparisonFrame): void {
  const { headline, detail } = captions[useArrangement()];
  useEffect(() => {
    queueAnnouncement('moment', `${headline} ${detail}`, { key: 'comparison', maxBacklogMs: MAX_HEADLINE_BACKLOG_MS });
    return () => cancelAnnouncement('comparison');
  }, [stop, headline, detail]);
}

interface ViewSwitchProps {
  readonly frame: ComparisonFrame;
  readonly view: ComparedView;
  readonly onChange: (view: ComparedView) => void;
}

/** A phone has room for both clusters or both logs. An option is marked if its parts differ. */
function ViewSwitch({ frame, view, onChange }: ViewSwitchProps) {
  const differing = new Set(frame.outlines.flat().map(({ kind }) => (kind === 'cell' || kind === 'promise' ? 'log' : 'cluster')));
  const options = (
    [
      ['cluster', 'Clusters'],
      ['log', 'Logs'],
    ] as const
  ).map(([value, name]) => ({
    value,
    label: (
      <span className="comparison-option" data-differs={differing.has(value) || undefined}>
        {name}
        <EqualNot className="kit-icon" aria-hidden />
        {differing.has(value) && <span className="unseen"> differ</span>}
      </span>
    ),
  }));
  return <Segmented<ComparedView> label="Part to show" bare value={view} options={options} onChange={onChange} />;
}
