// The controls over the board's log: its rows, and a button on each cell that asks "Why?".
import { memo, useLayoutEffect, useRef } from 'react';
import type { PlacedLog } from '../../../core/view/board/draw-log.ts';
import { useRunState } from '../../state/run-state.ts';
import { useUiState } from '../../state/ui-state.ts';
import { askWhy, useWhyQuestion } from '../../state/why-question.ts';
import { logWindowOf } from '../log/log-navigation.ts';
import { scrollLogTo } from '../log/log-scrolling.ts';
import { RowTargets } from '../log/RowTargets.tsx';
import { cellBounds, useCellFocus } from '../log/use-cell-focus.ts';
import { useTerms } from '../../state/run-mode.ts';

interface LogTargetsProps {
  readonly layout: PlacedLog;
  readonly canAsk: boolean;
}

/** The targets depend on the log's geometry, but not on its entries. */
const geometryKeyOf = ({ layout: { log, disks, ...geometry }, canAsk }: LogTargetsProps): string =>
  JSON.stringify([geometry, log.last, disks.length, canAsk]);

const MemoizedTargets = memo(
  function Targets({ layout, canAsk }: LogTargetsProps) {
    return (
      <RowTargets layout={layout} followsEnd={false}>
        {canAsk && <WhyTargets layout={layout} />}
      </RowTargets>
    );
  },
  (a, b) => geometryKeyOf(a) === geometryKeyOf(b),
);

export function LogTargets(props: LogTargetsProps) {
  // Each step brings its own slots back into view.
  const stepKey = useRunState(({ frame }) => `${frame?.board?.recentStep?.event} ${frame?.board?.recentStep?.index}`);
  useLayoutEffect(() => {
    scrollLogTo(null);
    return () => scrollLogTo(null);
  }, [stepKey]);
  // The projector's window has no engine that could supply other slots or stored rows.
  return useUiState((c) => c.lecture === 'projector') ? null : <MemoizedTargets {...props} />;
}

function WhyTargets({ layout }: Pick<LogTargetsProps, 'layout'>) {
  const t = useTerms();
  const asked = useWhyQuestion(({ open }) => (open?.isAway === false ? open.question : null));
  const ref = useRef<HTMLDivElement>(null);
  const nodes = [...layout.log.rows.map(({ node }) => node), null];
  // Beyond the next free slot, a click on a row opens its disk.
  const slots = layout.slots.filter((slot, column) => column === 0 || slot <= layout.log.last + 1);
  const { position, moveTo, onKeyDown } = useCellFocus(ref, { ...logWindowOf(layout), count: slots.length }, nodes.length);
  return (
    <div ref={ref} role="toolbar" aria-label="Ask about a cell of the log" data-own-keys>
      {nodes.map((node, row) =>
        slots.map((slot, column) => (
          <button
            key={`${row} ${column}`}
            type="button"
            className="board-target board-why"
            aria-label={`Why? ${t.slot.singular} ${slot}, ${node === null ? 'global view' : `n${node}`}`}
            data-row={node ?? 0}
            data-selected={(asked?.kind === 'slot' && asked.slot === slot && asked.node === node) || undefined}
            tabIndex={position.row === row && position.slot === slot ? 0 : -1}
            style={cellBounds(layout, { row, slot })}
            onKeyDown={onKeyDown}
            onClick={(event) => {
              moveTo({ row, slot });
              void askWhy({ kind: 'slot', slot, node }, event.detail === 0 ? event.currentTarget : null);
            }}
          />
        )),
      )}
    </div>
  );
}
