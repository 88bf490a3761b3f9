// UI state: selection, hover, panels and theme. Preferences are persisted on this device and validated when read; invalid values are
// ignored.
import { create } from 'zustand';
import type { ClientId, EventNumber, Lsn, NodeId, Slot } from '../../base/index.ts';
import type { BoardView } from '../../core/history/run-annotations.ts';
import type { BoardHighlight } from '../../core/view/board/board-scene.ts';
import type { RecordAnchor } from '../../core/view/records/model.ts';
import type { EventFilter, StoredRecord } from '../../runtime/host/protocol.ts';
import type { DialogName, DrawerName } from './feature-registry.ts';
import { defaultView, readPreferences, savePreferences, type StoredPreferences } from './persistence/preferences.ts';
import { isProjectorPage, startsInAudienceView, startsInEmbedMode } from './sharing/standalone.ts';

/** The item selected in all views. It is identified by ID, so it stays selected while stepping. */
export type SelectedItem =
  | { readonly kind: 'node'; readonly node: NodeId }
  /** An individual message. `sentBy` is the event that sent it, used to find it after it is delivered or lost. */
  | { readonly kind: 'flight'; readonly flight: number; readonly sentBy?: EventNumber }
  | { readonly kind: 'slot'; readonly slot: Slot; readonly node: NodeId | null }
  | { readonly kind: 'event'; readonly event: EventNumber }
  | { readonly kind: 'client'; readonly client: ClientId };

export interface SelectedRecord {
  readonly node: NodeId;
  readonly lsn: Lsn;
  /** Undefined while it loads, and null if the disk no longer has the record. It is part of the state, because the projector has no engine. */
  readonly row?: StoredRecord | null;
}

/** A closable panel next to the cluster diagram. */
export type PanelName = 'log' | 'events' | 'inspector';
export const PANELS: readonly PanelName[] = ['log', 'events', 'inspector'];

/** What a phone shows below the cluster. The guided view shows the lesson or assignment for 'lesson', and otherwise the explanation. */
export type PhoneTab = 'lesson' | 'log' | 'space-time' | 'events' | 'inspector';

/** A highlighted panel, and the nodes, slots or clients highlighted in it. Empty lists highlight the whole panel. */
export interface ActiveHighlight extends BoardHighlight {
  readonly panel: string;
  /** The board's content while this highlight is active. */
  readonly view?: BoardView;
}

export interface UiState extends StoredPreferences {
  selection: SelectedItem | null;
  /** The hovered command, such as `c1#7`, whose path is highlighted in all views. '' if none. */
  hoverCommand: string;
  /** ID of the in-flight message under the pointer, or null. */
  hoverFlight: number | null;
  eventFilter: EventFilter;
  /** First visible slot of the log grid, or null to follow the end of the log. */
  logFirst: Slot | null;
  /** Identifies the view of the displayed bookmark, if the user has chosen another view there. */
  dismissedView: string | null;
  /** The rows of records that the user has scrolled. */
  recordAnchors: readonly RecordAnchor[];
  selectedRecord: SelectedRecord | null;
  phoneTab: PhoneTab;
  /** Zoom of the space-time diagram in pixels per millisecond. Null means automatic. */
  diagramScale: number | null;
  /** Embed mode: show only the guided view, without the header, for slides. */
  embed: boolean;
  /** `desk`: presenter view, with speaker notes. `hall`: audience view. `projector`: audience view controlled by another window. */
  lecture: 'off' | 'desk' | 'hall' | 'projector';
  dialog: DialogName | null;
  /** Session ID of the run whose assignment panel the user closed, or ''. */
  hiddenSheet: string;
  /** The node whose disk the `disk` dialog shows. */
  diskNode: NodeId;
  /** Codes of the specification rules shown in the `rules` dialog. */
  rules: readonly string[];
  /** The elements that the lesson highlights. */
  lessonHighlight: ActiveHighlight | null;
  /** True while a lesson's text describes the board. The board then draws the state and all messages instead of one step. */
  hasPlainBoard: boolean;
  /** True while a lesson asks the board to omit ballots. */
  hidesBallots: boolean;
}

export const useUiState = create<UiState>(() => ({
  selection: null,
  hoverCommand: '',
  hoverFlight: null,
  drawer: null,
  theme: 'system',
  notation: '',
  presenter: false,
  view: defaultView(readPreferences()),
  boardView: 'both',
  viewSelectedIn: null,
  dismissedView: null,
  recordAnchors: [],
  selectedRecord: null,
  eventFilter: { text: '', topics: [], actor: 0, notableOnly: true },
  logFirst: null,
  closed: [],
  beside: 'log',
  diagram: { heartbeats: false, clients: false },
  layout: {},
  hints: true,
  letterKeys: true,
  warned: false,
  playOnStart: true,
  knowsStart: false,
  courseAddress: '',
  phoneTab: 'lesson',
  diagramScale: null,
  embed: startsInEmbedMode,
  lecture: isProjectorPage ? 'projector' : startsInAudienceView ? 'hall' : 'off',
  dialog: null,
  diskNode: 1,
  hiddenSheet: '',
  rules: [],
  lesson: '',
  lessonAt: null,
  lessonHighlight: null,
  hasPlainBoard: false,
  hidesBallots: false,
  writing: '',
  ...readPreferences(),
}));
useUiState.subscribe(savePreferences);

export const toggleDrawer = (drawer: DrawerName): void => useUiState.setState((c) => ({ drawer: c.drawer === drawer ? null : drawer }));

export const openDrawer = (drawer: DrawerName): void => useUiState.setState({ drawer });

export const closeDrawer = (): void => useUiState.setState({ drawer: null });

/** Closes the lesson. The user's progress is kept. */
export const leaveLesson = (): void => useUiState.setState({ lesson: '', lessonHighlight: null });

export const openDialog = (dialog: DialogName): void => useUiState.setState({ dialog });

/** Opens the dialog that explains the specification rules with these codes, such as `L3`. */
export const openRulesDialog = (codes: readonly string[]): void => useUiState.setState({ rules: [...codes], dialog: 'rules' });

export const openDiskDialog = (diskNode: NodeId): void => useUiState.setState({ diskNode, dialog: 'disk' });

export const closeDialog = (): void => useUiState.setState({ dialog: null });

export const showLogOrSpaceTimeView = (beside: UiState['beside']): void => useUiState.setState({ beside, phoneTab: beside });

export const selectPhoneTab = (phoneTab: PhoneTab): void => useUiState.setState({ phoneTab });

export const selectPhoneLessonTab = (): void => selectPhoneTab('lesson');

export function setPanelOpen(panel: PanelName, open: boolean): void {
  useUiState.setState(({ closed }) => {
    const others = closed.filter((p) => p !== panel);
    return { closed: open ? others : [...others, panel] };
  });
}

const THEMES = ['system', 'light', 'dark'] as const;

export const cycleTheme = (): void => useUiState.setState((c) => ({ theme: THEMES[(THEMES.indexOf(c.theme) + 1) % THEMES.length]! }));

export const togglePresenterMode = (): void => useUiState.setState((c) => ({ presenter: !c.presenter }));

export const setEmbedMode = (embed: boolean): void => useUiState.setState({ embed });

export const showAllPanels = (): void => useUiState.setState({ view: 'panels' });

export const toggleGuidedView = (): void => useUiState.setState((c) => ({ view: c.view === 'guided' ? 'panels' : 'guided' }));

/** Whether the page shows the board with its caption, and not All panels. */
export const showsCaptions = ({ view, embed, lecture }: UiState): boolean => view === 'guided' || embed || lecture !== 'off';
