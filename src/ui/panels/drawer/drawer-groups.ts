// Groups drawers into tabs, as the feature manifests specify.
import { type DrawerName, featureRegistry } from '../../state/feature-registry.ts';

/** Returns the first drawer in the tab group of `name`. */
export const firstDrawerInGroup = (name: DrawerName): DrawerName => featureRegistry.drawers.get(name)!.tabOf ?? name;

/** Returns the drawers in the tab group of `name`, including `name`. */
export const listDrawerTabs = (name: DrawerName): readonly DrawerName[] =>
  [...featureRegistry.drawers.keys()].filter((other) => firstDrawerInGroup(other) === firstDrawerInGroup(name));
