// The manifest type of a feature (features/*/feature.ts), and the registry through which src/ui uses features without importing them.
import type { ComponentType } from 'react';
import type { LucideIcon } from 'lucide-react';
import type { FragmentParams } from '../../base/url-fragment.ts';
import type { ShortcutName } from './shortcuts.ts';

export interface RailButtonSpec {
  /** Defaults to the drawer's title. */
  readonly label?: string;
  readonly icon: LucideIcon;
  readonly tooltip: string;
  readonly keys?: ShortcutName;
  /** Draws a separator above the button. */
  readonly startsGroup?: true;
}

export interface DrawerSpec {
  readonly title: string;
  readonly Content: ComponentType;
  readonly railButton?: RailButtonSpec;
  /** Replaces `railButton` on phones. */
  readonly phoneButton?: RailButtonSpec;
  /** Places the rail button before that of another drawer. Defaults to the end of the rail. */
  readonly before?: DrawerName;
  /** Shows this drawer as a tab of another drawer. */
  readonly tabOf?: DrawerName;
  /** Like `tabOf`, on phones only. */
  readonly phoneTabOf?: DrawerName;
  /** Defaults to the title. */
  readonly tabLabel?: string;
}

/**
 * Opens the content of a URL parameter, after the router has opened the URL's run. Returns true if the page now shows the linked content
 * instead of the resumed run, which suppresses autoplay.
 */
type RouteHandler = (value: string, params: FragmentParams) => boolean | Promise<boolean>;

/** The manifest fields that are tables, and the type of their entries. Drawer names are persisted in the preferences. */
interface FeatureTables {
  readonly dialogs: ComponentType;
  readonly drawers: DrawerSpec;
  /** Loads the handler of a URL fragment parameter. The keys are in released URLs. */
  readonly routes: () => Promise<RouteHandler>;
}

type TableName = keyof FeatureTables;

/**
 * Everything that a feature adds to the page. Manifests are part of the initial bundle, so they must load all other code lazily.
 *
 * `Names` lists the keys of each table, as in `Feature<{ dialogs: 'export' }>`. The keys cannot be inferred, because the entries refer to
 * the name types that are derived from them.
 */
export type Feature<Names extends Partial<Record<TableName, string>>> = {
  readonly [Table in keyof Names & TableName]: Readonly<Record<Names[Table] & string, FeatureTables[Table]>>;
};

type AnyFeature = { readonly [Table in TableName]?: Readonly<Record<string, FeatureTables[Table]>> };

/** app/features.ts augments this interface with the type of its list, from which the name types below are derived. */
export interface FeatureRegistry {
  readonly features: readonly AnyFeature[];
}

type TableKeys<Manifest, Table extends TableName> = Manifest extends Record<Table, infer Entries> ? keyof Entries & string : never;
type RegisteredManifest = FeatureRegistry extends { readonly manifest: infer Manifest } ? Manifest : never;

export type DialogName = TableKeys<RegisteredManifest, 'dialogs'>;
export type DrawerName = TableKeys<RegisteredManifest, 'drawers'>;

let registered: FeatureRegistry['features'] = [];

export function registerFeatures(features: FeatureRegistry['features']): void {
  registered = features;
}

/** Merges one table of all features into a map. An entry with `before` is inserted before the entry of that name. */
export function collectEntries<Table extends TableName>(
  table: Table,
): ReadonlyMap<TableKeys<RegisteredManifest, Table>, FeatureTables[Table]> {
  const entries: [string, FeatureTables[Table]][] = [];
  for (const feature of registered) {
    for (const [name, entry] of Object.entries<FeatureTables[Table]>(feature[table] ?? {})) {
      const index = 'before' in entry ? entries.findIndex(([other]) => other === entry.before) : -1;
      entries.splice(index === -1 ? entries.length : index, 0, [name, entry]);
    }
  }
  // Object.entries widens the keys to string.
  return new Map(entries as [TableKeys<RegisteredManifest, Table>, FeatureTables[Table]][]);
}
