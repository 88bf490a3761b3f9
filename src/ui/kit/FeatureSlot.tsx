import { Suspense, type ComponentProps, type ComponentType } from 'react';
import { listFeatureHooks, type FeatureHooks } from '../state/feature-registry.ts';

type SlotName = 'BoardHint' | 'BrokenLineResult' | 'CaptionEditor' | 'EditRuleButton' | 'Overlay' | 'PathItemEnd';

/** Renders the components that features provide under the name `slot`. */
export function FeatureSlot<Name extends SlotName>({
  slot,
  ...props
}: { readonly slot: Name } & ComponentProps<NonNullable<FeatureHooks[Name]>>) {
  const components = listFeatureHooks(slot) as readonly ComponentType[];
  return (
    <Suspense>
      {components.map((Content, i) => (
        <Content key={i} {...props} />
      ))}
    </Suspense>
  );
}
