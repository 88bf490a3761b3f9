// Groups drawers into navigation rail buttons and tabs, as the feature manifests specify.
import { type DrawerName, type RailButtonSpec, registry } from '../../ui/state/feature-registry.ts';

/** Returns the first drawer in the tab group of `name`. The group shares that drawer's navigation rail button. */
export function firstTabOf(name: DrawerName, phone: boolean): DrawerName {
  const { tabOf, phoneTabOf } = registry.drawers.get(name)!;
  return (phone ? phoneTabOf : undefined) ?? tabOf ?? name;
}

/** Returns the drawers that share a navigation rail button with `name`, including `name`. */
export const listDrawerTabs = (name: DrawerName, phone: boolean): readonly DrawerName[] =>
  [...registry.drawers.keys()].filter((other) => firstTabOf(other, phone) === firstTabOf(name, phone));

export interface RailItem extends RailButtonSpec {
  readonly drawer: DrawerName;
  readonly label: string;
}

export const listRailItems = (phone: boolean): readonly RailItem[] =>
  [...registry.drawers].flatMap(([drawer, { title, railButton, phoneButton }]) => {
    const button = (phone ? phoneButton : undefined) ?? railButton;
    return button === undefined || firstTabOf(drawer, phone) !== drawer ? [] : [{ drawer, label: title, ...button }];
  });
