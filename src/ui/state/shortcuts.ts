// Table of keyboard shortcuts, shared by the key handler (app/keyboard.ts), tooltips and the shortcut list.

export interface ShortcutSpec {
  /** `KeyboardEvent.key`, letters in lower case, or `KeyboardEvent.code` for digits with Shift. */
  readonly key: string;
  readonly shift?: boolean;
  /** Ctrl, or ⌘ on a Mac. */
  readonly ctrl?: boolean;
  /** Key label shown to the user. */
  readonly label: string;
  readonly description: string;
  readonly group: 'Time' | 'Acts' | 'Looking' | 'Page';
  /** Whether the action repeats while the key is held. */
  readonly repeats?: boolean;
}

export const SHORTCUTS = {
  play: { key: ' ', label: 'Space', description: 'Play or pause', group: 'Time' },
  event: { key: 'arrowright', label: '→', description: 'One event on', group: 'Time', repeats: true },
  back: { key: 'arrowleft', label: '←', description: 'One step back: the last step, or one event', group: 'Time', repeats: true },
  message: { key: 'm', label: 'M', description: 'On to the next message that arrives', group: 'Time', repeats: true },
  messageBack: { key: 'm', shift: true, label: '⇧ M', description: 'Back to the message before', group: 'Time', repeats: true },
  commit: { key: 'c', label: 'C', description: 'On to the next slot that is chosen', group: 'Time', repeats: true },
  commitBack: { key: 'c', shift: true, label: '⇧ C', description: 'Back to the slot chosen before', group: 'Time', repeats: true },
  phase: { key: 'p', label: 'P', description: 'On to the next change of phase', group: 'Time', repeats: true },
  hurry: { key: 'h', label: 'H', description: 'Hurry to the next interesting event', group: 'Time', repeats: true },
  hurryBack: { key: 'h', shift: true, label: '⇧ H', description: 'Back to the interesting event before', group: 'Time', repeats: true },
  until: { key: 'g', label: 'G', description: 'Go on until something happens', group: 'Time' },
  goOn: { key: 'g', shift: true, label: '⇧ G', description: 'Go on in spite of a violation', group: 'Time' },
  start: { key: 'home', label: 'Home', description: 'To the start of the run', group: 'Time' },
  tip: { key: 'end', label: 'End', description: 'To now: the end of the branch', group: 'Time' },
  slower: { key: '[', label: '[', description: 'Half as fast', group: 'Time', repeats: true },
  faster: { key: ']', label: ']', description: 'Twice as fast', group: 'Time', repeats: true },
  branches: { key: 'a', label: 'A', description: 'All branches: the tree, and two compared', group: 'Time' },
  bookmark: { key: 'b', label: 'B', description: 'Bookmark this moment, or edit its bookmark', group: 'Time' },
  bookmarkNext: { key: 'j', label: 'J', description: 'On to the next bookmark', group: 'Time', repeats: true },
  bookmarkBack: { key: 'j', shift: true, label: '⇧ J', description: 'Back to the bookmark before', group: 'Time', repeats: true },
  cueNext: { key: 'pagedown', label: 'Page Down', description: 'In a lecture: reveal the answer, or on to the next cue', group: 'Time' },
  cueBack: { key: 'pageup', label: 'Page Up', description: 'In a lecture: back to what was shown before', group: 'Time' },
  undo: { key: 'z', ctrl: true, label: 'Ctrl Z', description: 'Undo the last act', group: 'Time' },

  crashLeader: { key: 'x', label: 'X', description: 'Crash the leader', group: 'Acts' },
  crash: { key: 'k', label: 'K', description: 'Crash the selected node', group: 'Acts' },
  crashWrite: {
    key: 'k',
    shift: true,
    label: '⇧ K',
    description: 'Crash the selected node at its next write, before the sync',
    group: 'Acts',
  },
  restart: { key: 'r', label: 'R', description: 'Restart the selected node', group: 'Acts' },
  isolate: { key: 'i', label: 'I', description: 'Cut the selected node off', group: 'Acts' },
  sleep: { key: 'z', label: 'Z', description: 'Pause the selected node, or resume it', group: 'Acts' },
  heal: { key: 'e', label: 'E', description: 'Mend every link', group: 'Acts' },
  drop: { key: 'd', label: 'D', description: 'Drop the selected message', group: 'Acts' },
  delay: { key: 'y', label: 'Y', description: 'Delay the selected message by 20 ms', group: 'Acts' },
  duplicate: { key: 'u', label: 'U', description: 'Send the selected message twice', group: 'Acts' },
  deliver: { key: 'd', shift: true, label: '⇧ D', description: 'Deliver the selected message now', group: 'Acts' },
  hold: { key: 'y', shift: true, label: '⇧ Y', description: 'Hold the selected message until it is delivered', group: 'Acts' },
  command: { key: 'n', label: 'N', description: 'New command', group: 'Acts' },

  node: { key: '1', label: '1 – 9', description: 'Select node n1 to n9', group: 'Looking' },
  nextFlight: { key: '.', label: '.', description: 'Select the next message under way', group: 'Looking', repeats: true },
  previousFlight: { key: ',', label: ',', description: 'Select the message under way before', group: 'Looking', repeats: true },
  diagram: { key: 'q', label: 'Q', description: 'The space–time diagram, or the log again', group: 'Looking' },
  filter: { key: '/', label: '/', description: 'Filter the events', group: 'Looking' },
  clear: { key: 'escape', label: 'Esc', description: 'Close, or select nothing', group: 'Looking' },

  lessons: { key: 'l', label: 'L', description: 'Lessons', group: 'Page' },
  practice: { key: 'n', shift: true, label: '⇧ N', description: 'Be the node: exercises', group: 'Page' },
  worlds: { key: 'w', label: 'W', description: 'Worlds', group: 'Page' },
  search: { key: 'v', label: 'V', description: 'Find a violation', group: 'Page' },
  explore: { key: 'v', shift: true, label: '⇧ V', description: 'What can still happen from the moment shown', group: 'Page' },
  measure: { key: 'q', shift: true, label: '⇧ Q', description: 'Measure: one setting varied, and what comes of it', group: 'Page' },
  whatIf: { key: 'w', shift: true, label: '⇧ W', description: 'What if: the same story with another setting, side by side', group: 'Page' },
  raft: { key: 'r', shift: true, label: '⇧ R', description: 'Compare Multi-Paxos and Raft, measured on the spot', group: 'Page' },
  drawer: { key: 'Digit1', shift: true, label: '⇧ 1 – 9', description: 'Open or close a drawer, from the top', group: 'Page' },
  save: { key: 's', label: 'S', description: 'Save the run as a file', group: 'Page' },
  export: { key: 's', shift: true, label: '⇧ S', description: 'Export pictures, a film, or texts for other tools', group: 'Page' },
  link: { key: 'l', shift: true, label: '⇧ L', description: 'Copy a link to this run', group: 'Page' },
  open: { key: 'o', label: 'O', description: 'Open a saved run', group: 'Page' },
  runs: { key: 'o', shift: true, label: '⇧ O', description: 'My runs: all that this browser keeps', group: 'Page' },
  present: { key: 'f', label: 'F', description: 'Presenter mode: large letters', group: 'Page' },
  lecture: {
    key: 'f',
    shift: true,
    label: '⇧ F',
    description: 'Present: a window for the projector, your notes in this one',
    group: 'Page',
  },
  theme: { key: 't', label: 'T', description: 'Light, dark, or as the system', group: 'Page' },
  panels: { key: 'f6', label: 'F6', description: 'To the next part of the page', group: 'Page' },
  keys: { key: '?', label: '?', description: 'This list of keys', group: 'Page' },
} as const satisfies Record<string, ShortcutSpec>;

export type ShortcutName = keyof typeof SHORTCUTS;

export const SHORTCUT_NAMES = Object.keys(SHORTCUTS) as readonly ShortcutName[];
export const getShortcut = (name: ShortcutName): ShortcutSpec => SHORTCUTS[name];

/**
 * Whether a shortcut is a single character, with or without Shift. Speech input can trigger these by accident, so `letterKeys` can disable
 * them.
 */
export const isCharacterShortcut = ({ key, ctrl }: Pick<ShortcutSpec, 'key' | 'ctrl'>): boolean =>
  ctrl !== true && key !== ' ' && (key.length === 1 || key.startsWith('Digit'));
