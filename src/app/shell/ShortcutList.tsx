import { KeyCap, useEnabledShortcut } from '../../ui/kit/Button.tsx';
import { useProtocolTexts } from '../../ui/state/run-state.ts';
import { listShortcuts, resolveAppCommandText, type ListedShortcut, type Shortcut } from '../../ui/state/commands.ts';
import type { CommandId } from '../../ui/state/feature-registry.ts';
import './help.css';

const GROUPS: readonly Shortcut['group'][] = ['Time', 'View', 'Actions', 'Page'];

/** The shortcuts needed to watch a run, step through it, crash the leader and see the outcome. */
const ESSENTIAL_KEYS: readonly CommandId[] = ['play', 'event', 'back', 'crashLeader', 'hurry'];

export function EssentialShortcuts() {
  const shortcuts = ESSENTIAL_KEYS.flatMap((id) => listShortcuts().filter((shortcut) => shortcut.id === id));
  return (
    <dl className="kit-stack key-first" aria-label="Essential shortcuts">
      {shortcuts.map(renderRow)}
    </dl>
  );
}

export function ShortcutList() {
  const others = listShortcuts().filter(({ id }) => !ESSENTIAL_KEYS.includes(id));
  return (
    <>
      <EssentialShortcuts />
      <div className="key-groups">
        {GROUPS.map((group) => (
          <section key={group}>
            <h3>{group}</h3>
            <dl>{others.filter((shortcut) => shortcut.group === group).map(renderRow)}</dl>
          </section>
        ))}
      </div>
    </>
  );
}

const renderRow = (shortcut: ListedShortcut) => <KeyRow key={shortcut.id} shortcut={shortcut} />;

function KeyRow({ shortcut }: { readonly shortcut: ListedShortcut }) {
  const enabled = useEnabledShortcut(shortcut.id) !== undefined;
  return (
    <div className="key-row" data-off={!enabled || undefined}>
      <dt>
        <KeyCap value={shortcut.key} />
      </dt>
      <dd>
        {resolveAppCommandText(shortcut.description, useProtocolTexts())}
        {!enabled && <span className="unseen"> (disabled)</span>}
      </dd>
    </div>
  );
}
