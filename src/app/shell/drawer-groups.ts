// Groups drawers into navigation rail buttons and tabs, as the feature manifests specify.
import { type DrawerName, type DrawerButtonSpec, featureRegistry } from '../../ui/state/feature-registry.ts';

/** Returns the first drawer in the tab group of `name`. The group shares that drawer's navigation rail button. */
export function firstDrawerInGroup(name: DrawerName, phone: boolean): DrawerName {
  const { tabOf, phoneTabOf } = featureRegistry.drawers.get(name)!;
  return (phone ? phoneTabOf : undefined) ?? tabOf ?? name;
}

/** Returns the drawers that share a navigation rail button with `name`, including `name`. */
export const listDrawerTabs = (name: DrawerName, phone: boolean): readonly DrawerName[] =>
  [...featureRegistry.drawers.keys()].filter((other) => firstDrawerInGroup(other, phone) === firstDrawerInGroup(name, phone));

export interface NavigationRailItem extends DrawerButtonSpec {
  readonly drawer: DrawerName;
  readonly label: string;
}

export const listNavigationItems = (phone: boolean): readonly NavigationRailItem[] =>
  [...featureRegistry.drawers].flatMap(([drawer, { title, railButton, phoneButton }]) => {
    const button = (phone ? phoneButton : undefined) ?? railButton;
    return button === undefined || firstDrawerInGroup(drawer, phone) !== drawer ? [] : [{ drawer, label: title, ...button }];
  });
