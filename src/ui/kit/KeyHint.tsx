// Key labels for shortcuts. `KeyHint` hides a disabled shortcut; `KeyCap`, used in the shortcut list, always shows it.
import { useChoices } from '../state/choices.ts';
import { isLetterKey, keySpec, type KeyName } from '../state/keys.ts';
import './kit.css';

export function KeyHint({ of }: { readonly of: KeyName }) {
  return useKeyWorks(of) && <KeyCap of={of} />;
}

export const KeyCap = ({ of }: { readonly of: KeyName }) => <kbd className="kit-key">{keySpec(of).print}</kbd>;

export function useKeyWorks(of: KeyName | undefined): boolean {
  return useChoices((c) => of !== undefined && (c.letterKeys || !isLetterKey(keySpec(of))));
}

/** Formats a shortcut for the `aria-keyshortcuts` attribute. */
export function keyShortcut(of: KeyName): string {
  const spec: { key: string; shift?: boolean; ctrl?: boolean } = keySpec(of);
  const key =
    spec.key === ' '
      ? 'Space'
      : spec.key.length === 1
        ? spec.key.toUpperCase()
        : spec.key.replace(/^arrow(.)/, (_, c: string) => `Arrow${c.toUpperCase()}`);
  return [spec.ctrl === true ? 'Control' : '', spec.shift === true ? 'Shift' : '', key].filter(Boolean).join('+');
}
