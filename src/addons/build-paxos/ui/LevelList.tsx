import { ChevronDown } from 'lucide-react';
import { Button } from '../../../ui/kit/Button.tsx';
import { Menu, type MenuAction } from '../../../ui/kit/Menu.tsx';
import { useItems } from '../../../ui/state/content/item-access.ts';
import { findLevel } from '../model/ladder/levels.ts';
import type { EditorDocument } from '../state/editor-store.ts';
import { isLevelPassed } from '../state/level-progress.ts';
import { openLevel } from '../state/open-editor.ts';

/** Shows the progress, and lists the levels. A level builds on the repair of the one before it. */
export function LevelList({ document }: { readonly document: EditorDocument }) {
  const { kind, draftKey, levelIds, levelId } = document;
  const progress = useItems('progress');
  const passed = levelIds.map((id) => isLevelPassed(progress, draftKey, id));
  const current = levelIds.indexOf(levelId ?? '');
  const lastAvailable = kind === 'assignment' ? levelIds.length : Math.max(current, passed.lastIndexOf(true) + 1);
  const items = levelIds.map((id, i): MenuAction => ({
    label: `${i + 1}. ${findLevel(id)!.title}${passed[i] ? ' (passed)' : ''}`,
    disabled: i > lastAvailable,
    checked: i === current,
    run: () => openLevel(document, id),
  }));
  const label = levelId === null ? 'Levels' : `Level ${current + 1} of ${levelIds.length}`;
  return (
    <Menu items={items}>
      <Button size="sm" variant="quiet" aria-label={`${label}, ${passed.filter(Boolean).length} passed`}>
        {label}
        <span className="level-progress">
          {levelIds.map((id, i) => (
            <i key={id} data-passed={passed[i] || undefined} data-current={i === current || undefined} />
          ))}
        </span>
        <ChevronDown className="kit-icon" aria-hidden />
      </Button>
    </Menu>
  );
}
