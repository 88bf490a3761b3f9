// Says whose attempt at the assignment is open, because a link or a file continues the last one, even on a shared computer.
import { useState } from 'react';
import type { BookmarkViewModel, RunViewModel } from '../../../../runtime/host/protocol.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { requestLessonFocus } from '../../../../ui/kit/focus.ts';
import { offerToContinueOldRun } from '../../../../ui/state/runs/old-run.ts';
import { startAgain } from '../state/attempts.ts';

interface AttemptBarProps {
  readonly run: RunViewModel;
  readonly bookmark: BookmarkViewModel;
  /** The student's code, for an assignment of levels. */
  readonly code: string | undefined;
  readonly isReviewing: boolean;
  /** Saves the typed name and answer. */
  readonly commit: () => Promise<void>;
  readonly onChangeId: () => void;
}

export function AttemptBar({ run, bookmark, code, isReviewing, commit, onChangeId }: AttemptBarProps) {
  const [isRestarting, setRestarting] = useState(false);
  const hasVariants = bookmark.assignment?.variants !== undefined;
  const restart = async (): Promise<void> => {
    setRestarting(true);
    await commit();
    requestLessonFocus();
    await startAgain(bookmark, code);
    setRestarting(false);
  };
  if (isReviewing && !hasVariants) return null;
  return (
    <div className="kit-row-wrap assignment-variant" role="group" aria-label="Attempt">
      <span>
        {!isReviewing && (run.author !== '' || !hasVariants) && <b>{describeOwner(run)}</b>}
        {hasVariants && (
          <span>{run.student === undefined ? 'This practice run cannot be submitted.' : `Variant for student ID ${run.student}`}</span>
        )}
      </span>
      {!isReviewing && (
        <div className="kit-row">
          {hasVariants && (
            <Button size="sm" onClick={() => offerToContinueOldRun() || onChangeId()}>
              {run.student === undefined ? 'Enter your student ID' : 'Change ID'}
            </Button>
          )}
          <Button
            size="sm"
            disabled={isRestarting}
            tooltip="Begin a new attempt. This one stays in My runs."
            onClick={() => void restart()}
          >
            Start again
          </Button>
        </div>
      )}
    </div>
  );
}

const describeOwner = ({ author }: RunViewModel): string => (author === '' ? 'No name entered yet' : `Work of ${author}`);
