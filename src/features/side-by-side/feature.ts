// Shows two runs side by side. Other features open the view with `openComparison`.
import type { Feature } from '../../ui/state/feature-registry.ts';
import { ComparisonOverlay } from './ui/ComparisonOverlay.tsx';

export const sideBySideManifest: Feature<Record<never, string>> = { Overlay: ComparisonOverlay };
