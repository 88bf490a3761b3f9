// Key labels for shortcuts. `KeyHint` hides a disabled shortcut; `KeyCap`, used in the shortcut list, always shows it.
import { useUiState } from '../state/ui-state.ts';
import { isCharacterShortcut, getShortcut, type ShortcutName } from '../state/shortcuts.ts';
import './kit.css';

export function KeyHint({ shortcut }: { readonly shortcut: ShortcutName }) {
  return useShortcutEnabled(shortcut) && <KeyCap shortcut={shortcut} />;
}

export const KeyCap = ({ shortcut }: { readonly shortcut: ShortcutName }) => <kbd className="kit-key">{getShortcut(shortcut).label}</kbd>;

export function useShortcutEnabled(shortcut: ShortcutName | undefined): boolean {
  return useUiState((c) => shortcut !== undefined && (c.letterKeys || !isCharacterShortcut(getShortcut(shortcut))));
}

/** Formats a shortcut for the `aria-keyshortcuts` attribute. */
export function toAriaKeyShortcut(shortcut: ShortcutName): string {
  const spec: { key: string; shift?: boolean; ctrl?: boolean } = getShortcut(shortcut);
  const key =
    spec.key === ' '
      ? 'Space'
      : spec.key.length === 1
        ? spec.key.toUpperCase()
        : spec.key.replace(/^arrow(.)/, (_, c: string) => `Arrow${c.toUpperCase()}`);
  return [spec.ctrl === true ? 'Control' : '', spec.shift === true ? 'Shift' : '', key].filter(Boolean).join('+');
}
