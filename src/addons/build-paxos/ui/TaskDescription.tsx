// The text above the editor: a level's hardship, task and hints, the final check, or what to do with code that has no levels.
import { useEffect, useState } from 'react';
import { Lightbulb } from 'lucide-react';
import { notateProse } from '../../../base/index.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import type { Level } from '../model/ladder/level.ts';
import { findLevel } from '../model/ladder/levels.ts';
import { revealRule, useEditor, type EditorDocument } from '../state/editor-store.ts';
import { CodeText } from './CodeText.tsx';
import { FocusedHeading } from './FocusedHeading.tsx';

export function TaskDescription({ document: { kind, levelId, levelIds } }: { readonly document: EditorDocument }) {
  const hasProblems = useEditor((s) => s.check !== null && s.check.problems.length > 0);
  const isPassed = useEditor((s) => s.check?.problems.length === 0);
  if (levelId !== null) return <LevelTask level={findLevel(levelId)!} isFirst={levelId === levelIds[0]} />;
  if (kind === 'ladder')
    return (
      <div className="rule-editor-task">
        <div className="rule-editor-task-title">
          <FocusedHeading text="The final check" />
          {isPassed && (
            <Button size="sm" variant="quiet" onClick={() => useEditor.setState({ isEndingShown: true })}>
              Why it is safe
            </Button>
          )}
        </div>
        <p>
          You passed all {levelIds.length} levels. Check now tests all functions{hasProblems ? ', and has found a problem.' : '.'}
        </p>
      </div>
    );
  return (
    <p className="rule-editor-task">
      {kind === 'imported' ? 'You are editing a copy, and your other drafts are unchanged.' : 'These functions replace the built-in rules.'}{' '}
      Change a line, and press Check to see what can go wrong.
    </p>
  );
}

function LevelTask({
  level: { title, hardship, task, explanation, hints, functionName },
  isFirst,
}: {
  readonly level: Level;
  readonly isFirst: boolean;
}) {
  const [hint, setHint] = useState<number | null>(null);
  const isIntroducing = useEditor((s) => s.isIntroducing);
  const isPassed = useEditor((s) => s.check?.problems.length === 0);
  const endEvent = useEditor((s) => s.positions?.end.event);
  const isAtEnd = useRunState(({ frame }) => frame !== null && endEvent !== undefined && frame.event >= endEvent);
  useEffect(() => {
    if (isAtEnd && isIntroducing) useEditor.setState({ isIntroducing: false, cursorRequest: { target: functionName, takesFocus: false } });
  }, [isAtEnd, isIntroducing, functionName]);
  const nextHint = hint === null ? 0 : hint + 1 < hints.length ? hint + 1 : null;
  const showNextHint = (): void => {
    setHint(nextHint);
    revealRule();
  };
  return (
    <div className="rule-editor-task">
      <div className="rule-editor-task-title">
        <FocusedHeading text={title} />
        {!isPassed && !isIntroducing && (
          <Button size="sm" variant="quiet" icon={Lightbulb} onClick={showNextHint}>
            {hint === null ? 'Hint' : nextHint === null ? 'Hide the hint' : 'Next hint'}
          </Button>
        )}
      </div>
      {isIntroducing && isFirst && <p>Every node runs the code below. It works until something goes wrong.</p>}
      <Status as="div" skipInitial>
        <CodeText text={notateProse(isIntroducing ? hardship : isPassed ? explanation : task)} />
      </Status>
      {hint !== null && !isPassed && (
        <Status className="rule-editor-hint">
          <b>
            Hint {hint + 1} of {hints.length}.
          </b>{' '}
          <CodeText text={notateProse(hints[hint]!)} />
        </Status>
      )}
    </div>
  );
}
