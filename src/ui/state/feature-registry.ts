// The manifest type of a feature (features/*/feature.ts), and the registry through which src/ui uses features without importing them.
import type { ComponentType, ReactNode } from 'react';
import type { FragmentParams, Micros } from '../../base/index.ts';
import type { RunViewModel } from '../../runtime/host/protocol.ts';
import type { AppCommand } from './controls/commands.ts';
import type { EngineListener } from './engine/engine-client.ts';
import type { OpenRunResult } from './runs/open-run.ts';
import type { AnyRuleSwitch } from '../../core/sim/protocol/protocol-registry.ts';
import type { Capability } from '../../core/sim/protocol/mode.ts';
import type { Migration } from './documents/migrations/migration.ts';
import type { ContentItem, ContentItemMap } from './content/content-items.ts';

export interface RestoredBackup {
  /** The site on which the backup was made. */
  readonly site: string;
  /** Maps the ID of each run, lecture and lesson in the backup to its ID on this site. */
  readonly storedIds: ReadonlyMap<string, string>;
  readonly items: ContentItemMap;
}

interface LessonWork {
  readonly progress: ContentItem<'progress'> | undefined;
  readonly position: ContentItem<'position'> | undefined;
}

/** Returns the work on the lesson with the text `from` as it is for the text `to`, and says what would be lost. */
export type CarryLessonWork = (
  work: LessonWork,
  from: string,
  to: string,
) => LessonWork & { readonly hasDroppedAnswers: boolean; readonly losesHiddenText: boolean };

/** A drawer appears in a menu and in the palette through a command; see `opensDrawer`. */
interface DrawerSpec {
  readonly title: string;
  readonly Content: ComponentType;
  /** In a mode without this capability, the drawer has no tab, and only says why it is empty. */
  readonly requires?: Capability;
  /** Shows this drawer as a tab of another drawer. */
  readonly tabOf?: DrawerName;
  /** Label used when the drawer is shown as a tab. Defaults to the drawer's title. */
  readonly tabLabel?: string;
  /** The name of a drawer that was merged into this one. Preferences and history entries of earlier releases contain it. */
  readonly formerName?: string;
}

/**
 * Opens the content of a URL parameter, after the router has opened the URL's run. Returns true if the page now shows the linked content
 * instead of the resumed run, which suppresses autoplay.
 */
type RouteHandler = (value: string, params: FragmentParams) => boolean | Promise<boolean>;

/** Feature manifest fields that map names to entries, with their entry types. Drawer names are persisted in the preferences. */
interface FeatureTables {
  readonly dialogs: ComponentType;
  readonly drawers: DrawerSpec;
  readonly commands: AppCommand;
  /** Loads the handler of a URL fragment parameter. The parameter names appear in published links, so they must not change. */
  readonly routes: () => Promise<RouteHandler>;
}

type TableName = keyof FeatureTables;

/**
 * Everything that a feature adds to the page. Manifests are part of the initial bundle, so they must load all other code lazily.
 *
 * `Names` lists the keys of each table, as in `Feature<{ dialogs: 'export' }>`. The keys cannot be inferred, because the entries refer to
 * the name types that are derived from them.
 */
export type Feature<Names extends Partial<Record<TableName, string>>> = FeatureHooks & {
  readonly [Table in keyof Names & TableName]: Readonly<Record<Names[Table] & string, FeatureTables[Table]>>;
};

type AnyFeature = FeatureHooks & { readonly [Table in TableName]?: Readonly<Record<string, FeatureTables[Table]>> };

/** Augmented by app/features.ts with the registered manifests' types, from which the name types below are derived. @public */
export interface FeatureTypeRegistry {
  readonly [name: string]: unknown;
}

type TableKeys<Manifest, Table extends TableName> = Manifest extends Record<Table, infer Entries> ? keyof Entries & string : never;

export type DialogName = TableKeys<FeatureTypeRegistry['manifest'], 'dialogs'>;
export type DrawerName = TableKeys<FeatureTypeRegistry['manifest'], 'drawers'>;
export type CommandId = TableKeys<FeatureTypeRegistry['manifest'], 'commands'> | keyof FeatureTypeRegistry['builtInCommands'];

interface Registry {
  readonly features: readonly AnyFeature[];
  readonly dialogs: ReadonlyMap<DialogName, ComponentType>;
  readonly drawers: ReadonlyMap<DrawerName, DrawerSpec>;
  readonly commands: ReadonlyMap<CommandId, AppCommand>;
  readonly routes: ReadonlyMap<string, FeatureTables['routes']>;
}

/** Empty until app/features.ts is imported, and constant afterward. */
export const featureRegistry: Registry = { features: [], dialogs: new Map(), drawers: new Map(), commands: new Map(), routes: new Map() };

export function registerFeatures(features: readonly AnyFeature[]): void {
  Object.assign(featureRegistry, {
    features,
    dialogs: mergeTables(features.map((f) => f.dialogs)),
    drawers: mergeTables(features.map((f) => f.drawers)),
    commands: mergeTables(features.map((f) => f.commands)),
    routes: mergeTables(features.map((f) => f.routes)),
  });
}

/** Returns the drawer that a stored name refers to, or null if there is none. */
export const findDrawer = (stored: string | null): DrawerName | null =>
  [...featureRegistry.drawers].find(([name, { formerName }]) => stored === name || stored === formerName)?.[0] ?? null;

export const listFeatureHooks = <Name extends keyof FeatureHooks>(name: Name): readonly NonNullable<FeatureHooks[Name]>[] =>
  featureRegistry.features.map((feature: FeatureHooks) => feature[name]).filter((hook) => hook !== undefined);

/** Keeps the order of the entries, except that an entry with `before` is inserted before the entry of that name. */
function mergeTables<Entry extends object>(tables: readonly (Readonly<Record<string, Entry>> | undefined)[]): ReadonlyMap<string, Entry> {
  const entries: [string, Entry][] = [];
  for (const [name, entry] of tables.flatMap((table) => Object.entries(table ?? {}))) {
    if (entries.some(([other]) => other === name)) throw new Error(`Two features register the name ${name}.`);
    const index = 'before' in entry ? entries.findIndex(([other]) => other === entry.before) : -1;
    entries.splice(index === -1 ? entries.length : index, 0, [name, entry]);
  }
  return new Map(entries);
}

/** A panel next to the cluster diagram that leads the user through a run, such as a lesson. */
export interface InstructionPanelSpec {
  readonly tabLabel: string;
  readonly Panel: ComponentType;
  /** A short status that a phone shows even while the panel is hidden. */
  readonly Badge?: ComponentType;
  /** React hook that returns whether this instruction panel is open. If several are open, the last feature's panel is shown. */
  readonly useIsOpen: () => boolean;
  /** Closes the panel. Offered to the user if the panel fails to render. */
  readonly close?: () => void;
  /** Set if the panel also takes the board's place on a phone. */
  readonly coversBoard?: true;
  /** Set if the panel shows the text of the current bookmark. */
  readonly showsBookmarks?: true;
  /** Renders the guided view's caption: the step's, which is `children`, or a question in its place. */
  readonly Caption?: ComponentType<{ readonly children: ReactNode }>;
}

export interface DroppedFiles {
  readonly files: readonly File[];
  readonly folders: readonly FileSystemDirectoryEntry[];
}

export interface FinishedWork {
  readonly kind: 'Lesson' | 'Ladder' | 'Exercise' | 'Assignment';
  /** The ID of a lesson, of the ladder or of an exercise's level, or the title of the open assignment. */
  readonly name: string;
}

/** The optional fields of a manifest, through which the rest of the page calls the feature. */
export interface FeatureHooks {
  /** Runs while the engine starts. The router handles the page's URL only after the returned promise resolves. */
  readonly start?: (mayHaveStoredRuns: Promise<boolean>) => void | Promise<void>;
  /** Loads the migrations that need the feature's code. */
  readonly loadMigrations?: () => Promise<readonly Migration[]>;
  /** URL parameters whose handlers open a run themselves. If one is present, `trace`, `world` and `event` are ignored. */
  readonly routesWithOwnRun?: readonly string[];
  readonly onEngineMessage?: EngineListener['onMessage'];
  /** Called when the continuation of a read-only old run has opened. */
  readonly onOldRunContinued?: (original: RunViewModel) => Promise<void>;

  /** Tried in this order: `importDrop`, `importFile`, `importText`. Each returns false or null for input it does not handle. */
  readonly importDrop?: (dropped: DroppedFiles) => Promise<boolean>;
  readonly importFile?: (file: File) => Promise<OpenRunResult | null>;
  /** Called after a backup with runs has been merged into this browser's data. Must not reject. */
  readonly onBackupRestored?: (backup: RestoredBackup) => Promise<void>;
  readonly loadLessonCarrier?: () => Promise<CarryLessonWork>;
  readonly importText?: (name: string, text: string) => Promise<OpenRunResult | null>;
  /** Returns the unstarted assignment from which a student's variant was derived. */
  readonly unstartVariant?: (trace: string) => Promise<string>;
  readonly guide?: InstructionPanelSpec;
  /** Rendered below the cluster in All panels. */
  readonly BoardHint?: ComponentType;
  /** Takes the caption's place while the user edits the lecture. */
  readonly CaptionEditor?: ComponentType;
  /** If the finished work is on the learning path or in the course, marks it as done. Shows a button for the path's next item. */
  readonly PathItemEnd?: ComponentType<FinishedWork>;
  /** Rendered as a sibling of the open dialog. */
  readonly Overlay?: ComponentType;

  /** While mounted, searches for the way in which the open run goes wrong with the rule switch, and offers the result. */
  readonly BrokenLineResult?: ComponentType<{ readonly ruleSwitch: AnyRuleSwitch }>;
  /** Opens the function of rule code that the rule switch breaks, if there is one. */
  readonly EditRuleButton?: ComponentType<{ readonly ruleSwitch: AnyRuleSwitch }>;
  /** Called by the space-time diagram's export button, with the visible time range. */
  readonly exportDiagram?: (span: { readonly from: Micros; readonly to: Micros } | null) => Promise<void>;
}

/** Returns the open instruction panel (a lesson, an assignment sheet or lecture notes), or null. */
export const useInstructionPanel = (): InstructionPanelSpec | null =>
  // The list of guides is constant and `filter` calls each guide's hook, so the hook order is the same in every render.
  listFeatureHooks('guide')
    .filter((guide) => guide.useIsOpen())
    .at(-1) ?? null;
