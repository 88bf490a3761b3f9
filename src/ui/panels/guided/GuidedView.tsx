// The guided view: the board, a few actions, and the explanation of the current step. `StepBar` moves between the steps.
import { Suspense } from 'react';
import { NoticeBoundary } from '../../kit/Boundaries.tsx';
import { FeatureSlot } from '../../kit/FeatureSlot.tsx';
import type { InstructionPanelSpec } from '../../state/feature-registry.ts';
import { lazyComponent } from '../../state/lazy-component.ts';
import { useRunState, useFrozenEngine } from '../../state/run-state.ts';
import { toggleRule, useShownRule } from '../../state/step-playback.ts';
import { useUiState } from '../../state/ui-state.ts';
import { useWhyQuestion } from '../../state/why-question.ts';
import { Board } from './Board.tsx';
import { Explanation } from './Explanation.tsx';
import { useIsHiddenByQuestion } from '../../state/open-question.ts';
import { ChevronDown } from 'lucide-react';
import { BOARD_VIEWS } from '../../../core/history/run-annotations.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { Button } from '../../kit/Button.tsx';
import { Menu } from '../../kit/Menu.tsx';
import { crashNode, restartNode, sendCommand } from '../../state/actions.ts';
import { getCommand } from '../../state/commands.ts';
import { BOARD_VIEW_LABELS } from './board-view-labels.ts';
import './guided.css';
import { FsyncControl } from './FsyncControl.tsx';
import { runScript } from '../../state/scripts.ts';

const Pseudocode = lazyComponent(async () => (await import('./Pseudocode.tsx')).Pseudocode);

interface GuidedViewProps {
  /** Uses short labels, for phones. */
  readonly short: boolean;
  /** The lesson, assignment or lecture notes beside the board. */
  readonly panel: InstructionPanelSpec | null;
  /** True while that panel takes half of a phone's screen. The board then shows the cluster or the log, and nothing else. */
  readonly isReading: boolean;
}

export function GuidedView({ short, panel, isReading }: GuidedViewProps) {
  const frame = useRunState((s) => s.frame);
  const embed = useUiState((c) => c.embed);
  const isAsking = useWhyQuestion((s) => s.open?.isAway === false);
  const isRuleOpen = useShownRule((s) => s.isShown);
  const isAtLessonStop = useUiState((c) => c.isAtLessonStop);
  const isLogHighlighted = useUiState((c) => c.lessonHighlight?.panel === 'log');
  // The rules and the answers to "Why?" speak of ballots.
  const hidesBallots = useUiState((c) => c.hidesBallots);
  const step = useIsHiddenByQuestion('explanation') || hidesBallots ? null : (frame?.board?.step ?? null);
  const showsRule = isRuleOpen && frame !== null && step !== null && !isAsking && !isReading;
  const isHalf = isReading && (frame?.board?.view ?? 'both') === 'both';
  const view = showsRule || (isHalf && !isLogHighlighted) ? 'cluster' : isHalf ? 'log' : undefined;
  const hints = !embed && (
    <NoticeBoundary>
      <FeatureSlot slot="BoardHint" />
    </NoticeBoundary>
  );
  return (
    <div className="guided" data-short={short || undefined}>
      <section className="guided-card guided-board" aria-label="Cluster and log" data-part="board">
        <div className="guided-picture">
          {!(showsRule && short) && <Board canAsk={!hidesBallots && !isReading} plain={isAtLessonStop} {...(view && { view })} />}
          {showsRule && (
            <div key={`${step.event} ${step.index}`} className="guided-rule">
              <Suspense>
                <Pseudocode claims={step.claims} config={frame.config} />
              </Suspense>
            </div>
          )}
        </div>
        {frame !== null && !isReading && !hidesBallots && (
          <div className="guided-tools">
            {panel?.Tools === undefined ? (
              <Experiments frame={frame} short={short || panel !== null} />
            ) : (
              <NoticeBoundary>
                <panel.Tools />
              </NoticeBoundary>
            )}
            {!short && <BoardViewMenu frame={frame} />}
            {hints}
          </div>
        )}
      </section>
      {!isReading && (
        <Explanation showsRule={showsRule} onToggleRule={toggleRule}>
          {frame?.board?.earlier.length === 0 && hints}
        </Explanation>
      )}
    </div>
  );
}

// The guided view's actions on the cluster: crash, restart, send a command, and change the fsync latency.
const KEYS = ['x', 'y', 'z'];

function Experiments({ frame, short }: { readonly frame: Frame; readonly short: boolean }) {
  const isFrozen = useFrozenEngine() !== null;
  const { leader, log } = frame;
  const crashed = frame.nodes.find((n) => n.status === 'crashed');
  const operation = { op: 'put', key: KEYS[log.last % KEYS.length]!, value: String(log.last + 1) } as const;
  return (
    <div className="experiments" role="group" aria-label="Try it">
      <Button
        needs={getCommand(isFrozen ? 'crashLeader' : 'crashMidWrite').needs}
        disabled={leader === null}
        aria-label={isFrozen ? 'Crash the leader' : 'Crash the leader mid-write'}
        tooltip="The leader proposes two commands, the first is lost, and the leader crashes. Click a node for a plain crash."
        onClick={() => void (isFrozen ? crashNode(leader!.node) : runScript('gap'))}
      >
        {isFrozen ? 'Crash the leader' : short ? 'Crash mid-write' : 'Crash the leader mid-write'}
      </Button>
      <Button needs="crashes" disabled={crashed === undefined} onClick={() => void restartNode(crashed!.id)}>
        {crashed === undefined || short ? 'Restart' : `Restart n${crashed.id}`}
      </Button>
      <Button needs="commands" aria-label="Send a command" onClick={() => void sendCommand(operation, leader?.node)}>
        {short ? 'Send' : 'Send a command'}
      </Button>
      <FsyncControl />
    </div>
  );
}

function BoardViewMenu({ frame }: { readonly frame: Frame }) {
  const current = frame.board?.view;
  if (current === undefined) return null;
  const items = BOARD_VIEWS.map((view) => ({
    label: BOARD_VIEW_LABELS[view],
    checked: view === current,
    run: () => useUiState.setState({ boardView: view, lessonHighlight: null }),
  }));
  return (
    <Menu items={items} align="end">
      <Button className="board-view-menu" variant="quiet" aria-label={`Board: ${BOARD_VIEW_LABELS[current]}`}>
        {BOARD_VIEW_LABELS[current]}
        <ChevronDown className="kit-icon" aria-hidden />
      </Button>
    </Menu>
  );
}
