// Presents a run to a class, in this window or in a projector window.
import { runCommand } from '../../../ui/state/controls/commands.ts';
import type { Feature } from '../../../ui/state/feature-registry.ts';
import { lazyComponent } from '../../../ui/state/page/lazy-component.ts';
import { showStep, useStepPlayback } from '../../../ui/state/playback/step-playback.ts';
import { startsInAudienceView } from '../../../ui/state/sharing/standalone.ts';
import { togglePresenterMode, useUiState } from '../../../ui/state/ui-state.ts';
import { listenForProjector, startPresenting, toggleFullScreen } from './state/projector-window.ts';

export const lectureManifest: Feature<{
  commands: 'lectureNext' | 'lectureBack' | 'present' | 'lecture' | 'lectureOnOneScreen' | 'endLecture';
  routes: 'lecture';
}> = {
  commands: {
    lectureNext: {
      label: 'Next in the lecture',
      shortcut: { key: 'PageDown', group: 'Time', description: 'In a lecture: reveal the answer, or go forward' },
      watchable: true,
      before: 'undo',
      run: () => pressRemoteKey(1),
    },
    lectureBack: {
      label: 'Back in the lecture',
      shortcut: { key: 'PageUp', group: 'Time', description: 'In a lecture: go back' },
      watchable: true,
      before: 'undo',
      run: () => pressRemoteKey(-1),
    },
    present: {
      label: 'Large text',
      isChecked: () => useUiState.getState().presenter,
      shortcut: { key: 'F', group: 'Page', inAudienceView: true },
      before: 'theme',
      run: () => (useUiState.getState().lecture === 'hall' ? toggleFullScreen() : togglePresenterMode()),
    },
    lecture: {
      label: 'Present on two screens',
      tooltip: 'Opens a projector window. Your notes stay here.',
      menu: { name: 'Present', order: 10 },
      shortcut: { key: 'Shift+F', group: 'Page' },
      before: 'theme',
      run: () => startPresenting('two'),
    },
    lectureOnOneScreen: {
      label: 'Present on this screen',
      tooltip: 'Shows the audience view. Press Esc to end.',
      menu: { name: 'Present', order: 11 },
      run: () => startPresenting('one'),
    },
    endLecture: { label: 'End the lecture', run: async () => (await import('./state/lecture.ts')).endLecture() },
  },
  routes: { lecture: async () => (await import('./state/open-lecture-link.ts')).openLectureLink },
  routesWithOwnRun: ['lecture'],
  async start() {
    listenForProjector();
    if (startsInAudienceView) (await import('./state/lecture.ts')).initLecture();
  },
  guide: {
    tabLabel: 'Lecture',
    Panel: lazyComponent(async () => (await import('./ui/PresenterView.tsx')).PresenterView),
    useIsOpen: () => useUiState((c) => c.lecture !== 'off'),
    showsBookmarks: true,
  },
};

/** All panels has no steps outside a lecture, so there the remote moves between bookmarks. */
async function pressRemoteKey(direction: 1 | -1): Promise<void> {
  const hasSteps = useUiState.getState().lecture !== 'off' || useStepPlayback.getState().hasControls;
  if (hasSteps) await showStep(direction === 1 ? 'next' : 'previous');
  else runCommand(direction === 1 ? 'bookmarkNext' : 'bookmarkBack');
}
