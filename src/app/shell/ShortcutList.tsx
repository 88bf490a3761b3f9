// Lists keyboard shortcuts: the essential ones prominently, then the rest by group.
import { SHORTCUT_NAMES, getShortcut, type ShortcutName, type ShortcutSpec } from '../../ui/state/shortcuts.ts';
import { KeyCap, useShortcutEnabled } from '../../ui/kit/KeyHint.tsx';
import './help.css';

const GROUPS: readonly ShortcutSpec['group'][] = ['Time', 'Looking', 'Acts', 'Page'];

/** The shortcuts needed to watch a run, step through it, crash the leader and see the outcome. */
const ESSENTIAL_KEYS: readonly ShortcutName[] = ['play', 'event', 'back', 'crashLeader', 'hurry'];

export function EssentialShortcuts() {
  return (
    <dl className="key-first" aria-label="The keys to begin with">
      {ESSENTIAL_KEYS.map((name) => (
        <KeyRow key={name} name={name} />
      ))}
    </dl>
  );
}

export function ShortcutList() {
  const others = SHORTCUT_NAMES.filter((name) => !ESSENTIAL_KEYS.includes(name));
  return (
    <>
      <EssentialShortcuts />
      <div className="key-groups">
        {GROUPS.map((group) => (
          <section key={group}>
            <h3>{group}</h3>
            <dl>
              {others
                .filter((name) => getShortcut(name).group === group)
                .map((name) => (
                  <KeyRow key={name} name={name} />
                ))}
            </dl>
          </section>
        ))}
      </div>
    </>
  );
}

function KeyRow({ name }: { readonly name: ShortcutName }) {
  const enabled = useShortcutEnabled(name);
  return (
    <div className="key-row" data-off={!enabled || undefined}>
      <dt>
        <KeyCap shortcut={name} />
      </dt>
      <dd>
        {getShortcut(name).description}
        {!enabled && <span className="unseen"> (switched off)</span>}
      </dd>
    </div>
  );
}
