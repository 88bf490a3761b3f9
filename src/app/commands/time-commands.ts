// Commands that move the playhead or change the playback speed.
import { ChevronsRight, CornerUpRight, Goal, SkipBack, StepBack, Undo2 } from 'lucide-react';
import { seekToEvent, stepBack, stepForward, stepPlayhead, undoLastChange } from '../../ui/state/controls/actions.ts';
import { isRunReady, type AppCommand } from '../../ui/state/controls/commands.ts';
import { openDialogAfterTransitions } from '../../ui/state/runs/run-scope.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { goToEnd, showStep, useStepPlayback } from '../../ui/state/playback/step-playback.ts';
import { togglePlay } from '../../ui/state/playback/playback.ts';
import { changeSpeed } from '../../ui/state/playback/speed.ts';
import { currentMode } from '../../ui/state/engine/run-mode.ts';

/** In the guided view and in a lecture, the arrow keys move by steps instead of events. */
const movesBySteps = (): boolean => useStepPlayback.getState().hasControls || useUiState.getState().lecture !== 'off';

export const PLAYBACK_COMMANDS = {
  play: {
    label: 'Play or pause',
    shortcut: { key: 'Space', group: 'Time' },
    watchable: true,
    isEnabled: isRunReady,
    run: togglePlay,
  },
  event: {
    label: 'Step one event',
    tooltip: 'Execute the next event',
    shortcut: { key: 'ArrowRight', group: 'Time', description: 'Next event, or next step in the guided view', repeats: true },
    watchable: true,
    isEnabled: isRunReady,
    run: () => (movesBySteps() ? showStep('next') : stepForward('event')),
  },
  singleEvent: {
    label: 'Next event, in any view',
    shortcut: { key: 'Shift+ArrowRight', group: 'Time', repeats: true },
    watchable: true,
    run: () => stepForward('event'),
  },
  singleEventBack: {
    label: 'Previous event, in any view',
    shortcut: { key: 'Shift+ArrowLeft', group: 'Time', repeats: true },
    watchable: true,
    run: () => stepPlayhead('event', -1),
  },
  back: {
    label: 'Step back',
    icon: StepBack,
    tooltip: 'Undo the last step, or go back one event',
    shortcut: { key: 'ArrowLeft', group: 'Time', repeats: true },
    watchable: true,
    isEnabled: isRunReady,
    run: () => (movesBySteps() ? showStep('previous') : stepBack()),
  },
  message: {
    label: 'Step one message',
    tooltip: 'Run until the next message is delivered',
    shortcut: { key: 'M', group: 'Time', description: 'Next message delivery', repeats: true },
    watchable: true,
    isEnabled: isRunReady,
    run: () => stepForward('message'),
  },
  messageBack: {
    label: 'Previous message delivery',
    shortcut: { key: 'Shift+M', group: 'Time', repeats: true },
    watchable: true,
    run: () => stepPlayhead('message', -1),
  },
  commit: {
    label: 'Step one commit',
    tooltip: (t) => `Run until the next ${t.entry.singular} is ${t.choose.participle}`,
    shortcut: { key: 'C', group: 'Time', description: (t) => `Next ${t.choose.participle} ${t.entry.singular}`, repeats: true },
    watchable: true,
    isEnabled: isRunReady,
    run: () => stepForward('commit'),
  },
  commitBack: {
    label: 'Step back one commit',
    shortcut: { key: 'Shift+C', group: 'Time', description: (t) => `Previous ${t.choose.participle} ${t.entry.singular}`, repeats: true },
    watchable: true,
    run: () => stepPlayhead('commit', -1),
  },
  phase: {
    label: 'Step one phase',
    tooltip: () => `Run until the next phase: ${currentMode().help.phaseChanges}`,
    shortcut: { key: 'P', group: 'Time', description: 'Next phase', repeats: true },
    watchable: true,
    isEnabled: isRunReady,
    run: () => stepForward('phase'),
  },
  hurry: {
    label: 'Next key event',
    icon: ChevronsRight,
    tooltip: 'Skip to the next key event, such as a crash',
    shortcut: { key: 'H', group: 'Time', repeats: true },
    watchable: true,
    isEnabled: isRunReady,
    run: () => stepForward('landmark'),
  },
  hurryBack: {
    label: 'Previous key event',
    shortcut: { key: 'Shift+H', group: 'Time', repeats: true },
    watchable: true,
    run: () => stepPlayhead('landmark', -1),
  },
  until: {
    label: 'Run until…',
    icon: Goal,
    tooltip: 'Stop at a decision, a violation or any condition.',
    shortcut: { key: 'G', group: 'Time', description: 'Run until a condition holds', inAudienceView: false },
    isEnabled: isRunReady,
    run: () => openDialogAfterTransitions('until'),
  },
  start: {
    label: 'Go to the start',
    icon: SkipBack,
    shortcut: { key: 'Home', group: 'Time' },
    watchable: true,
    isEnabled: isRunReady,
    run: () => seekToEvent(0),
  },
  tip: {
    label: 'Return to now',
    icon: CornerUpRight,
    tooltip: 'Go to the latest event of this branch',
    shortcut: { key: 'End', group: 'Time', description: 'Go to the latest event' },
    watchable: true,
    run: goToEnd,
  },
  slower: {
    label: 'Decrease the speed',
    keywords: 'slow down playback',
    shortcut: { key: '[', group: 'Time', repeats: true },
    watchable: true,
    run: () => changeSpeed(-1),
  },
  faster: {
    label: 'Increase the speed',
    keywords: 'faster playback',
    shortcut: { key: ']', group: 'Time', repeats: true },
    watchable: true,
    run: () => changeSpeed(1),
  },
  undo: {
    label: 'Undo the last action',
    icon: Undo2,
    shortcut: { key: 'Control+Z', group: 'Time' },
    isEnabled: ({ run }) => run?.canUndo === true || run?.deletedBranch?.isLatest === true,
    needs: 'editing',
    run: undoLastChange,
  },
} satisfies Record<string, AppCommand>;
