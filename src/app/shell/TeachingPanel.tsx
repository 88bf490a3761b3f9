import { PanelBoundary } from '../../ui/kit/Boundaries.tsx';
import type { InstructionPanelSpec } from '../../ui/state/feature-registry.ts';

export function TeachingPanel({ guide }: { readonly guide: InstructionPanelSpec }) {
  return (
    <PanelBoundary key={guide.tabLabel} onClose={guide.close}>
      <guide.Panel />
    </PanelBoundary>
  );
}
