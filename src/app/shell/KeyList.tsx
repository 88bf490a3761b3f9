// Lists keyboard shortcuts: the essential ones prominently, then the rest by group.
import { KEY_NAMES, keySpec, type KeyName, type KeySpec } from '../../ui/state/keys.ts';
import { KeyCap, useKeyWorks } from '../../ui/kit/KeyHint.tsx';
import './help.css';

const GROUPS: readonly KeySpec['group'][] = ['Time', 'Looking', 'Acts', 'Page'];

/** The shortcuts needed to watch a run, step through it, crash the leader and see the outcome. */
const FIRST: readonly KeyName[] = ['play', 'event', 'back', 'crashLeader', 'hurry'];

export function FirstKeys() {
  return (
    <dl className="key-first" aria-label="The keys to begin with">
      {FIRST.map((name) => (
        <KeyRow key={name} name={name} />
      ))}
    </dl>
  );
}

export function KeyList() {
  const others = KEY_NAMES.filter((name) => !FIRST.includes(name));
  return (
    <>
      <FirstKeys />
      <div className="key-groups">
        {GROUPS.map((group) => (
          <section key={group}>
            <h3>{group}</h3>
            <dl>
              {others
                .filter((name) => keySpec(name).group === group)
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

function KeyRow({ name }: { readonly name: KeyName }) {
  const works = useKeyWorks(name);
  return (
    <div className="key-row" data-off={!works || undefined}>
      <dt>
        <KeyCap of={name} />
      </dt>
      <dd>
        {keySpec(name).does}
        {!works && <span className="unseen"> (switched off)</span>}
      </dd>
    </div>
  );
}
