// Overlay inspector for layouts without an inspector panel. Appears in the corner opposite the selected item, without shifting the layout.
import { select } from '../../state/actions.ts';
import { useChoices, type Selection } from '../../state/choices.ts';
import { PanelClose } from '../../kit/Panel.tsx';
import { Inspector } from './Inspector.tsx';

export function FloatingInspector() {
  const left = isRight(useChoices((c) => c.selection));
  return (
    <div className="floating-inspector" data-left={left || undefined} data-part="inspector">
      <PanelClose value={() => select(null)}>
        <Inspector />
      </PanelClose>
    </div>
  );
}

/** Whether the selected item is in the right half of the window. */
function isRight(selection: Selection | null): boolean {
  const box = document.querySelector(`.stage-picture ${placeOf(selection)}`)?.getBoundingClientRect();
  return box !== undefined && box.left + box.width / 2 > window.innerWidth / 2;
}

function placeOf(selection: Selection | null): string {
  if (selection?.kind === 'flight') return `[data-flight="${selection.flight}"]`;
  if (selection?.kind === 'client') return `[data-client="${selection.client}"]`;
  return selection !== null && 'node' in selection ? `[data-card="${selection.node}"]` : 'none';
}
