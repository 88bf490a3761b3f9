// On-demand linearizability check of the client history. Shows the result, its scope, and the smallest set of operations that cannot be
// linearized.
import { Check, CircleDashed, OctagonAlert, ScanSearch, ZoomIn } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { formatTime } from '../../../base/index.ts';
import type { LinearizabilityReport, NonlinearizableWindow } from '../../../runtime/host/protocol.ts';
import { Button } from '../../kit/Button.tsx';
import { useElementMetrics } from '../../kit/observe-size.ts';
import { Section } from '../../kit/Panel.tsx';
import { Status } from '../../kit/Status.tsx';
import { seekToEvent } from '../../state/controls/actions.ts';
import { revealNonlinearizableWindow, runLinearizabilityCheck, useLinearizabilityCheck } from '../../state/engine/history-check.ts';
import { currentBranchKey, useRunState } from '../../state/engine/run-state.ts';
import {
  describeTimelineMarkers,
  layoutLeaderSpans,
  layoutTimelineMarkers,
  markerColorIndex,
  type TimeToPixels,
} from '../timeline/layout.ts';
import { LeaderBars } from '../timeline/LeaderBars.tsx';
import { TimelineMarkerIcon } from '../timeline/marker-icons.tsx';
import {
  classifyHistoryReport,
  describeCheckedOperations,
  formatHistoryResult,
  formatOperationLabel,
  layoutOperationBars,
  operationTimeRange,
  type OperationTimeRange,
} from './history-report.ts';
import type { TimelineMarkerKind } from '../../../core/sim/protocol/protocol-texts.ts';
import { currentTerms } from '../../state/engine/run-mode.ts';

export function HistoryCheck({ at }: { readonly at: number }) {
  const { report, branchKey: of, errorMessage: refusal, busy } = useLinearizabilityCheck();
  const currentKey = useRunState((s) => currentBranchKey(s.run));
  return (
    <Section title="Linearizability" note="up to the current event">
      <p className="kit-sentence">
        Checks, for each key, that the clients’ operations could have run one at a time, each between its request and its reply (the
        algorithm of Wing and Gong, as improved by Lowe).
      </p>
      <div className="kit-actions">
        <Button size="sm" icon={ScanSearch} disabled={busy} onClick={() => void runLinearizabilityCheck()}>
          {busy ? 'Checking' : 'Check linearizability'}
        </Button>
      </div>
      <Status as="div">
        {refusal !== '' && (
          <p className="kit-sentence" data-tone="bad">
            {refusal}
          </p>
        )}
        {report !== null && of === currentKey && <HistoryCheckResult report={report} at={at} />}
      </Status>
    </Section>
  );
}

const ICONS = { linearizable: Check, not: OctagonAlert, undecided: CircleDashed, empty: CircleDashed } as const;

function HistoryCheckResult({ report, at }: { readonly report: LinearizabilityReport; readonly at: number }) {
  const verdict = classifyHistoryReport(report);
  const Icon = ICONS[verdict];
  const box = useRef<HTMLDivElement>(null);
  // Scroll to the result, because it appears at the bottom of a long drawer.
  useEffect(() => {
    box.current?.scrollIntoView({ block: 'nearest' });
  }, [report]);
  return (
    <div ref={box} className="kit-stack checks-verdict" data-verdict={verdict}>
      <p className="checks-verdict-word">
        <Icon className="kit-icon" aria-hidden />
        {formatHistoryResult(report)}
      </p>
      <p className="kit-sentence">
        {describeCheckedOperations(report, currentTerms())} {report.event !== at && 'The playhead has moved since this check.'}
      </p>
      {report.window !== null && <ViolationWindow window={report.window} />}
    </div>
  );
}

/** Shows the offending operations as a diagram of their overlaps and as a list. Operations that do not overlap have a fixed order. */
function ViolationWindow({ window }: { readonly window: NonlinearizableWindow }) {
  return (
    <>
      <p>{window.says}</p>
      <HistoryWindowDiagram window={window} />
      <div className="kit-actions">
        <Button size="sm" icon={ZoomIn} tooltip="Zooms the timeline to these operations" onClick={revealNonlinearizableWindow}>
          Show on the timeline
        </Button>
      </div>
      <ol className="checks-window" aria-label={`Operations on ${window.key}, in order of request`}>
        {window.operations.map((o) => (
          <li key={o.command} data-wrong={o.wrong || undefined}>
            <span className="kit-row checks-operation">
              <b className="mono">{o.command}</b>
              <Button
                size="sm"
                variant="quiet"
                tooltip={o.answered === null ? 'Go to the request' : 'Go to the reply'}
                onClick={() => void seekToEvent((o.answered ?? o.invoked) + 1)}
              >
                {formatTime(o.answeredAt ?? o.invokedAt)} ms
              </Button>
            </span>
            <span className="checks-operation-text">{o.text}</span>
            {o.wrong && <span className="checks-wrong">No order of the operations explains this reply.</span>}
          </li>
        ))}
      </ol>
    </>
  );
}

// Timeline diagram of the non-linearizable operations, with leaders and faults. Each bar runs from request to response, and is open-ended
// if the outcome is unknown.

/** Faults and repairs that the client history diagram draws as a vertical line across the operations. */
const MARKERS_WITH_LINE: readonly TimelineMarkerKind[] = ['power-failure', 'crash', 'cut', 'healed'];
/** Kinds of timeline event that may explain a non-linearizable response. */
const RELEVANT_MARKERS: readonly TimelineMarkerKind[] = [...MARKERS_WITH_LINE, 'violation', 'restart', 'election', 'membership'];

function HistoryWindowDiagram({ window }: { readonly window: NonlinearizableWindow }) {
  const run = useRunState((s) => s.run);
  const now = useRunState((s) => s.frame?.at ?? null);
  const box = useRef<HTMLDivElement>(null);
  const { width, rem } = useElementMetrics(box);
  const span = operationTimeRange(window);
  const x: TimeToPixels = (at) => ((at - span.from) * width) / (span.until - span.from);
  const isInRange = (at: number): boolean => at >= span.from && at <= span.until;
  const markersOf = (kinds: readonly TimelineMarkerKind[]) => run?.marks.filter((m) => kinds.includes(m.kind) && isInRange(m.at)) ?? [];
  return (
    <div ref={box} className="window-picture">
      {run !== null && width > 0 && (
        <>
          <div className="window-marks">
            {layoutTimelineMarkers(markersOf(RELEVANT_MARKERS), x, width, rem / 16).map((group) => (
              <span
                key={group.mark.event}
                className="window-mark"
                style={{ left: Math.max(7, Math.min(width - 7, group.x)) }}
                title={describeTimelineMarkers(group).join('; ')}
              >
                <TimelineMarkerIcon kind={group.mark.kind} node={markerColorIndex(group.mark, run.leaderSpans)} />
                {group.marks.length > 1 && <span className="mark-count">{group.marks.length}</span>}
              </span>
            ))}
          </div>
          <div className="window-leaders">
            <LeaderBars spans={layoutLeaderSpans(run.leaderSpans, run.tipAt, x, width, currentTerms())} />
          </div>
        </>
      )}
      <OperationLanes window={window} span={span} />
      {markersOf(MARKERS_WITH_LINE).map((m) => (
        <span key={`${m.event} ${m.kind}`} className="window-line" data-kind={m.kind} style={{ left: x(m.at) }} />
      ))}
      {now !== null && isInRange(now) && <span className="window-line" data-kind="now" style={{ left: x(now) }} />}
      <div className="window-times">
        <span>{formatTime(span.from)} ms</span>
        <span>{formatTime(span.until)} ms</span>
      </div>
    </div>
  );
}

function OperationLanes({ window, span }: { readonly window: NonlinearizableWindow; readonly span: OperationTimeRange }) {
  const bars = layoutOperationBars(window, span);
  return (
    <div className="window-lanes" role="img" aria-label={`Timeline of the operations on ${window.key}`}>
      {window.operations.map((o, i) => {
        const { left, width, isPending } = bars[i]!;
        const labelPosition = left > 50 ? { right: `${Math.max(0, 100 - left - width)}%` } : { left: `${left}%` };
        return (
          <div key={o.command} className="window-lane" data-wrong={o.wrong || undefined}>
            <span className="window-label mono" style={labelPosition}>
              {formatOperationLabel(o)}
            </span>
            <i className="window-bar" data-open={isPending || undefined} style={{ left: `${left}%`, width: `${width}%` }} />
          </div>
        );
      })}
    </div>
  );
}
