// A file or a link opens where its author left it, usually at the end of the run. This notice offers to watch the run from its start.
import { parseAssignment } from '../../core/scenario/assignment.ts';
import { seekToEvent } from './actions.ts';
import { runCommand } from './commands.ts';
import { dismissNotice, showNotice } from './notices.ts';
import { useRunState } from './run-state.ts';
import { useUiState } from './ui-state.ts';

export function offerPlayFromStart(): void {
  const { run, frame } = useRunState.getState();
  const { embed, lecture } = useUiState.getState();
  if (run === null || frame === null || frame.event === 0 || embed || lecture !== 'off') return;
  // An assignment opens where the student's task begins.
  if (run.bookmarks.some(({ text }) => parseAssignment(text) !== null)) return;
  showNotice({
    id: 'play-from-start',
    title: 'This run is already under way',
    text: 'Continue from here, or watch how the run got to this point.',
    action: { label: 'Play from the start', run: () => void playFromStart() },
  });
  // The offer ends when the user moves on.
  const unsubscribe = useRunState.subscribe((now) => {
    if (now.frame?.event === frame.event && now.run?.session === run.session) return;
    unsubscribe();
    dismissNotice('play-from-start');
  });
}

async function playFromStart(): Promise<void> {
  await seekToEvent(0);
  if (!useRunState.getState().playing) runCommand('play');
}
