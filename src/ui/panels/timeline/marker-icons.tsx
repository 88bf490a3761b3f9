import { MARKER_KINDS, MARKER_ICONS, type MarkerKind } from '../../../core/view/marker-icons.ts';
import { nodeCssColor } from '../../../core/view/palette.ts';

export const MARKER_DESCRIPTIONS: readonly (readonly [MarkerKind, string])[] = MARKER_KINDS.map((kind) => [kind, MARKER_ICONS[kind].words]);

export function MarkerIcon({ kind, node }: { readonly kind: MarkerKind; readonly node: number }) {
  const { d, filled, colour } = MARKER_ICONS[kind];
  const paint = colour !== null ? `var(--${colour})` : node >= 1 && node < 100 ? nodeCssColor(node) : 'var(--ink-2)';
  return (
    <svg className="mark-shape" viewBox="0 0 14 14" aria-hidden>
      {/* A backing shape keeps the playhead from running through the icon. */}
      <path className="mark-ground" d={d} />
      <path d={d} fill={filled ? paint : 'none'} stroke={paint} strokeWidth={filled ? 1 : 2} strokeLinecap="round" strokeLinejoin="round" />
    </svg>
  );
}
