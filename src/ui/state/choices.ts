// What the person chose: selection, what is pointed at, panels, theme. What should outlive the page is kept on this device, and checked
// when it is read again: a stored value that does not fit is left out, never trusted.
import { create } from 'zustand';
import { immer } from 'zustand/middleware/immer';
import type { ClientId, EventNumber, NodeId, Slot } from '../../base/units.ts';
import type { EventFilter } from '../../runtime/host/protocol.ts';
import { opensAsProjector, opensEmbedded } from './alone.ts';
import type { Item } from '../../features/lessons/state/content-items.ts';
import { readPreferences, savePreferences, type Kept } from './kept.ts';

/** One thing selected, in all views. It survives stepping: it is named by identity, not by place. */
export type Selection =
  | { readonly kind: 'node'; readonly node: NodeId }
  /** `sentBy`: by which it is found when it is not under way. */
  | { readonly kind: 'flight'; readonly flight: number; readonly sentBy?: EventNumber }
  | { readonly kind: 'slot'; readonly slot: Slot; readonly node: NodeId | null }
  | { readonly kind: 'event'; readonly event: EventNumber }
  | { readonly kind: 'client'; readonly client: ClientId }
  /** How the node came back from its disk at the event. */
  | { readonly kind: 'recovery'; readonly node: NodeId; readonly event: EventNumber };

/** The drawers of the rail; null: closed. */
export type Drawer = NonNullable<Kept['drawer']>;
export const DRAWERS: readonly Drawer[] = [
  'lessons',
  'worlds',
  'cluster',
  'network',
  'disks',
  'clients',
  'checks',
  'numbers',
  'notes',
  'runs',
  'help',
];

/** The panels beside the stage that can be closed and brought back. */
export type PanelName = 'log' | 'events' | 'inspector';
export const PANELS: readonly PanelName[] = ['log', 'events', 'inspector'];

/** What stands under the stage on a phone; where no lesson is under way, the log in its place. */
export type PhoneTab = 'lesson' | 'log' | 'space-time' | 'events' | 'inspector';
/** What stands above a lesson on a phone. */
export type PhoneView = 'stage' | 'log' | 'space-time' | 'events';

/** What is pointed out: a part of the page, and in it some nodes, slots or clients (none: the whole part). */
export interface Lit {
  readonly panel: string;
  readonly nodes: readonly NodeId[];
  readonly slots: readonly Slot[];
  readonly clients: readonly ClientId[];
}

export interface Choices extends Kept {
  /** These four fields are user content. content.ts loads them and saves their changes. */
  lessons: Record<string, Item<'progress'>>;
  lessonRuns: Record<string, Item<'position'>>;
  recalled: Record<string, Item<'recall'>>;
  practised: Record<string, Item<'practice'>>;
  selection: Selection | null;
  /** The command (`c1#7`) whose way is lit in all views, or ''. */
  hoverCommand: string;
  /** The message under the pointer. */
  hoverFlight: number | null;
  eventFilter: EventFilter;
  /** First slot of the log grid, or null: follow the tip. */
  logFirst: Slot | null;
  phoneTab: PhoneTab;
  phoneView: PhoneView;
  /** How close the space–time diagram is looked at, px a millisecond; null: as it thinks fit. */
  diagramScale: number | null;
  /** Stage and time only: for slides. */
  embed: boolean;
  /**
   * desk: a lecture is given, and its notes stand beside the stage · hall: this window shows what the class sees · projector: the same, as another
   * window says.
   */
  lecture: 'off' | 'desk' | 'hall' | 'projector';
  dialog:
    | 'keys'
    | 'until'
    | 'link'
    | 'export'
    | 'branches'
    | 'bookmark'
    | 'measure'
    | 'compare'
    | 'raft'
    | 'rules'
    | 'what-if'
    | 'assign'
    | 'grades'
    | 'practice'
    | 'handouts'
    | 'other-log'
    | null;
  /** The session of the run whose assignment was closed; '': none. */
  hiddenSheet: string;
  /** What the dialog of that name shows. */
  link: string;
  rules: readonly string[];
  /** A comparison as an address says it (features/what-if/model/ask-text.ts); '': none. */
  whatIf: string;
  /** What a lesson asks to be looked at. */
  lit: Lit | null;
  /** A lesson tells, at its stop, what the check found: it is part of the lesson. */
  told: boolean;
}

export const useChoices = create<Choices>()(
  immer((): Choices => ({
    selection: null,
    hoverCommand: '',
    hoverFlight: null,
    drawer: null,
    theme: 'system',
    presenter: false,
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
    lessons: {},
    lessonRuns: {},
    recalled: {},
    knowsStart: false,
    practised: {},
    phoneTab: 'lesson',
    phoneView: 'stage',
    diagramScale: null,
    embed: opensEmbedded,
    lecture: opensAsProjector ? 'projector' : 'off',
    dialog: null,
    hiddenSheet: '',
    link: '',
    rules: [],
    whatIf: '',
    lesson: '',
    lessonAt: null,
    lit: null,
    told: false,
    writing: '',
    ...readPreferences(),
  })),
);
useChoices.subscribe(savePreferences);

/** Opens the drawer, or closes it where it is open. */
export function toggleDrawer(drawer: Drawer): void {
  useChoices.setState((c) => {
    c.drawer = c.drawer === drawer ? null : drawer;
  });
}

export function closeDrawer(): void {
  useChoices.setState((c) => {
    c.drawer = null;
  });
}

/** What is beside the cluster goes; how far the person came in the lesson is kept. */
export function leaveLesson(): void {
  useChoices.setState((c) => {
    c.lesson = '';
    c.lit = null;
  });
}

export function openDialog(dialog: NonNullable<Choices['dialog']>): void {
  useChoices.setState((c) => {
    c.dialog = dialog;
  });
}

/** A comparison in an address. */
export const whatIfPart = (whatIf: string): string => (whatIf === '' ? '' : `&what-if=${encodeURIComponent(whatIf)}`);

/** What the rules with these codes say. */
export function openRules(codes: readonly string[]): void {
  useChoices.setState((c) => {
    c.rules = [...codes];
    c.dialog = 'rules';
  });
}

export function closeDialog(): void {
  useChoices.setState((c) => {
    c.dialog = null;
  });
}

/** The log, or the space–time diagram in its place. */
export function showBeside(beside: Choices['beside']): void {
  useChoices.setState((c) => {
    c.beside = beside;
  });
  showOnPhone(beside);
}

/** On a phone: above the lesson, or where there is none, in its tab. */
export function showOnPhone(view: PhoneView): void {
  useChoices.setState((c) => {
    c.phoneView = view;
    if (view !== 'stage') c.phoneTab = view;
  });
}

/** On a phone: what is read comes forward, and the cluster above it. */
export function readOnPhone(): void {
  useChoices.setState((c) => {
    c.phoneTab = 'lesson';
    c.phoneView = 'stage';
  });
}

/** Closes a panel, or brings it back. */
export function setPanelOpen(panel: PanelName, open: boolean): void {
  useChoices.setState((c) => {
    c.closed = c.closed.filter((p) => p !== panel);
    if (!open) c.closed.push(panel);
  });
}

const THEMES = ['system', 'light', 'dark'] as const;

/** system → light → dark → system. */
export function nextTheme(): void {
  useChoices.setState((c) => {
    c.theme = THEMES[(THEMES.indexOf(c.theme) + 1) % THEMES.length]!;
  });
}

export function togglePresenter(): void {
  useChoices.setState((c) => {
    c.presenter = !c.presenter;
  });
}

/** Stage and time only, or the whole page. */
export function setEmbed(embed: boolean): void {
  useChoices.setState((c) => {
    c.embed = embed;
  });
}
