// Commands that move the playhead or change the playback speed.
import { ChevronsRight, CornerUpRight, FastForward, Goal, SkipBack, StepBack, Undo2 } from 'lucide-react';
import { nextSpeed } from '../../ui/panels/transport/SpeedControls.tsx';
import {
  continuePastViolation,
  seekToEvent,
  seekToBranchTip,
  setSpeed,
  stepPlayhead,
  stepBack,
  togglePlay,
  undoLastAction,
} from '../../ui/state/actions.ts';
import { isRunReady, type AppCommand } from '../../ui/state/commands.ts';
import { useRunState } from '../../ui/state/run-state.ts';
import { openDialog } from '../../ui/state/ui-state.ts';

const changeSpeed = (direction: 1 | -1): Promise<void> => setSpeed(nextSpeed(useRunState.getState().speed, direction));

export const PLAYBACK_COMMANDS = {
  play: { label: 'Play or pause', shortcut: { key: 'Space', group: 'Time' }, isEnabled: isRunReady, run: togglePlay },
  event: {
    label: 'Step one event',
    tooltip: 'One event on: whatever happens next',
    shortcut: { key: 'ArrowRight', group: 'Time', description: 'One event on', repeats: true },
    isEnabled: isRunReady,
    run: () => stepPlayhead('event', 1),
  },
  back: {
    label: 'One step back',
    icon: StepBack,
    tooltip: 'Take back the last step, of any kind; where there is none, one event',
    shortcut: { key: 'ArrowLeft', group: 'Time', description: 'One step back: the last step, or one event', repeats: true },
    isEnabled: isRunReady,
    run: stepBack,
  },
  message: {
    label: 'Step one message',
    tooltip: 'On to just after the next message arrives',
    shortcut: { key: 'M', group: 'Time', description: 'On to the next message that arrives', repeats: true },
    isEnabled: isRunReady,
    run: () => stepPlayhead('message', 1),
  },
  messageBack: {
    label: 'Back to the message before',
    shortcut: { key: 'Shift+M', group: 'Time', repeats: true },
    run: () => stepPlayhead('message', -1),
  },
  commit: {
    label: 'Step one commit',
    tooltip: (t) => `On to just after the next ${t.entry} is ${t.chosen}`,
    shortcut: { key: 'C', group: 'Time', description: (t) => `On to the next ${t.entry} that is ${t.chosen}`, repeats: true },
    isEnabled: isRunReady,
    run: () => stepPlayhead('commit', 1),
  },
  commitBack: {
    label: 'Step back one commit',
    shortcut: { key: 'Shift+C', group: 'Time', description: (t) => `Back to the ${t.entry} ${t.chosen} before`, repeats: true },
    run: () => stepPlayhead('commit', -1),
  },
  phase: {
    label: 'Step one phase',
    tooltip: (t) => `On to the next change of phase: ${t.phaseChanges}`,
    shortcut: { key: 'P', group: 'Time', description: 'On to the next change of phase', repeats: true },
    isEnabled: isRunReady,
    run: () => stepPlayhead('phase', 1),
  },
  hurry: {
    label: 'Hurry to the next interesting event',
    icon: ChevronsRight,
    tooltip: 'Hurry to the next interesting event: an election, a crash, a gap filled',
    shortcut: { key: 'H', group: 'Time', repeats: true },
    isEnabled: isRunReady,
    run: () => stepPlayhead('landmark', 1),
  },
  hurryBack: {
    label: 'Back to the interesting event before',
    shortcut: { key: 'Shift+H', group: 'Time', repeats: true },
    run: () => stepPlayhead('landmark', -1),
  },
  until: {
    label: 'Go on until…',
    icon: Goal,
    tooltip: (t) => `Go on until another leader, a gap, a violation, ${t.anEntry}, or whatever you name`,
    menu: { name: 'Analyze', order: 20 },
    shortcut: { key: 'G', group: 'Time', description: 'Go on until something happens', inAudienceView: false },
    isEnabled: isRunReady,
    run: () => openDialog('until'),
  },
  goOn: {
    label: 'Go on anyway',
    icon: FastForward,
    tooltip: 'See what it leads to: the check stays broken, and stops the run no more',
    shortcut: { key: 'Shift+G', group: 'Time', description: 'Go on in spite of a violation' },
    run: continuePastViolation,
  },
  start: {
    label: 'To the start of the run',
    icon: SkipBack,
    shortcut: { key: 'Home', group: 'Time' },
    isEnabled: isRunReady,
    run: () => seekToEvent(0),
  },
  tip: {
    label: 'Return to now',
    icon: CornerUpRight,
    tooltip: 'Return to now: the end of this branch',
    shortcut: { key: 'End', group: 'Time', description: 'To now: the end of the branch' },
    run: seekToBranchTip,
  },
  slower: { label: 'Half as fast', shortcut: { key: '[', group: 'Time', repeats: true }, run: () => changeSpeed(-1) },
  faster: { label: 'Twice as fast', shortcut: { key: ']', group: 'Time', repeats: true }, run: () => changeSpeed(1) },
  undo: {
    label: 'Undo the last act',
    icon: Undo2,
    shortcut: { key: 'Control+Z', group: 'Time' },
    isEnabled: ({ run }) => run !== null && run.canUndo && !run.readOnly,
    run: undoLastAction,
  },
} satisfies Record<string, AppCommand>;
