// Keeps the run at a lecture's open question. The question belongs to the playhead, so any action would end it and show its answer.
import { useRunState } from '../engine/run-state.ts';
import { dismissNotice, showNotice } from '../page/notices.ts';
import { useUiState } from '../ui-state.ts';
import { editorShowsAnswers } from './lecture-mode.ts';
import { getCurrentBookmark, revealAnswer } from './open-question.ts';
import { useGivenResponses } from './responses.ts';

const NOTICE_ID = 'open-question';

useGivenResponses.subscribe(() => dismissNotice(NOTICE_ID));

/** Shows a notice and returns true if a question is open. The author may act while editing, but not in front of a class. */
export function refuseDuringQuestion(text = 'You can act on the cluster once the answer is shown.'): boolean {
  // The displayed step belongs to a run that is being replaced. An action would change the next run at a step that nobody has seen.
  if (useRunState.getState().held !== undefined) return true;
  if (getCurrentBookmark()?.isOpen !== true || (useUiState.getState().lecture === 'off' && editorShowsAnswers())) return false;
  showNotice({
    id: NOTICE_ID,
    title: 'The question comes first',
    text,
    action: { label: 'Reveal the answer', run: () => void revealAnswer() },
  });
  return true;
}
