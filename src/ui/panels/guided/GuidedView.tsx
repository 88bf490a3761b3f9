// The guided view: the cards of the cluster and the disks, above the caption. The caption has a fixed height, so that the board never moves.
import { Suspense } from 'react';
import { ChevronDown, X } from 'lucide-react';
import { Button, ToolButton } from '../../kit/Button.tsx';
import { Menu, type MenuAction, type MenuItem } from '../../kit/Menu.tsx';
import { pausePlayback } from '../../state/playback/playback.ts';
import { selectBoardView } from '../../state/page/board-view.ts';
import { lazyComponent } from '../../state/page/lazy-component.ts';
import { findCurrentBookmark, findQuestionRoom, useIsHiddenByQuestion } from '../../state/lecture/open-question.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { togglePseudocode, usePseudocodeVisibility } from '../../state/playback/step-playback.ts';
import { useUiState } from '../../state/ui-state.ts';
import { useWhyQuestion } from '../../state/controls/why-question.ts';
import { ActionBar } from './ActionBar.tsx';
import { BoardCards } from './BoardCards.tsx';
import { useBoardViews } from './board-view-labels.ts';
import { CaptionLinks, Explanation } from './Explanation.tsx';
import { StepBar } from './StepBar.tsx';
import { SuggestionsSlot, useShowsSuggestions } from '../start/SuggestionsSlot.tsx';
import './guided.css';
import { useIsEditingCaption } from '../../state/lecture/lecture-mode.ts';

const Pseudocode = lazyComponent(async () => (await import('./Pseudocode.tsx')).Pseudocode);

const LEGEND_ITEM: MenuItem = { command: 'legend', icon: undefined };

interface GuidedViewProps {
  /** On a phone, the playback controls are in the page's footer, where they stay visible below a lesson or a drawer. */
  readonly isPhone: boolean;
  /** True while a lesson or an assignment takes the place of the action bar and the caption on a phone. */
  readonly isReading: boolean;
}

export function GuidedView({ isPhone, isReading }: GuidedViewProps) {
  const hasBoard = useRunState((s) => s.frame?.board !== undefined);
  const questionRoom = useRunState(findQuestionRoom);
  const boardLabel = useBoardViews().find(({ value }) => value === 'both')!.label;
  const showsSuggestions = useShowsSuggestions();
  const isEditing = useIsEditingCaption();
  const isInLesson = useUiState((c) => c.lesson !== '' && !c.embed);
  const isAsking = useWhyQuestion((s) => s.open?.isVisitingCause === false);
  const hasPlainBoard = useUiState((c) => c.hasPlainBoard);
  const isStepMissing = useRunState((s) => s.frame?.board?.step === null && findCurrentBookmark(s)?.step !== undefined);
  // The rules and the answers to "Why?" speak of ballots.
  const hidesBallots = useUiState((c) => c.hidesBallots);
  const hasRule = !useIsHiddenByQuestion('explanation') && !hidesBallots && hasBoard;
  const showsRule = usePseudocodeVisibility((s) => s.isShown) && hasRule && !isAsking && !isReading;
  const ruleAction: MenuAction = {
    label: showsRule ? 'Hide the rule' : 'Show the rule',
    disabled: !hasRule,
    run: () => {
      // The next step would replace the rule before it has been read.
      if (!showsRule && useRunState.getState().playing) void pausePlayback();
      togglePseudocode();
    },
  };
  const actions = !hidesBallots && <ActionBar extraItems={isPhone ? [ruleAction, LEGEND_ITEM] : []} />;
  const rule = (
    <>
      <ToolButton icon={X} label="Close the rule" onClick={togglePseudocode} />
      <Suspense>
        <Pseudocode />
      </Suspense>
    </>
  );
  return (
    <div
      className="guided"
      data-watchable="demonstration"
      data-short={isPhone || undefined}
      data-suggestions={showsSuggestions || undefined}
      data-question-room={isEditing ? 'long' : isInLesson ? 'short' : questionRoom}
    >
      <section className="guided-board" aria-label={boardLabel} data-part="board">
        <BoardCards canAsk={!hidesBallots && !isReading} ignoresStep={hasPlainBoard || isStepMissing} rule={showsRule ? rule : null}>
          {!isPhone && <BoardViewMenu />}
          {!isPhone && actions}
        </BoardCards>
      </section>
      <div className="guided-below" hidden={isReading}>
        {isPhone && actions}
        <div className="caption-zone">
          <Explanation />
          <SuggestionsSlot />
          <CaptionLinks>
            {!isPhone && !hidesBallots && (
              <Button variant="link" aria-expanded={showsRule} disabled={ruleAction.disabled} onClick={ruleAction.run}>
                {ruleAction.label}
              </Button>
            )}
          </CaptionLinks>
          {!isPhone && (
            <div id="time" data-part="time">
              <StepBar />
            </div>
          )}
        </div>
      </div>
    </div>
  );
}

function BoardViewMenu() {
  const current = useRunState((s) => s.frame?.board?.view ?? 'both');
  // The records belong to the view with both cards, whose switch chooses them.
  const views = useBoardViews()
    .filter(({ value }) => value !== 'records')
    .map(({ value, label }): MenuItem => {
      const checked = value === (current === 'records' ? 'both' : current);
      return { label, checked, run: () => selectBoardView(checked ? current : value) };
    });
  return (
    <Menu items={[LEGEND_ITEM, 'line', ...views]} align="end">
      <Button className="board-view-menu" data-watchable variant="quiet" size="sm" aria-label="View">
        View
        <ChevronDown className="kit-icon" aria-hidden />
      </Button>
    </Menu>
  );
}
