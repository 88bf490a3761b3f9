// Computes how many columns fit. Two probe elements in the grid's font give the label and cell widths, which accounts for text size,
// presenter mode and late font loading.
import { useLayoutEffect, useState, type RefObject } from 'react';
import { columnsThatFit } from './columns.ts';
import { fontSizeOf, observeSize } from '../../kit/observe-size.ts';

export interface GridSize {
  readonly columns: number;
  /** Width of the row labels, px. */
  readonly label: number;
  /** Whether the grid is too narrow for long labels. */
  readonly narrow: boolean;
}

type Probe = RefObject<HTMLElement | null>;

const NARROW_BELOW_REM = 27;

/** `box` is the available area. `label` and `cell` are measuring elements as wide as the widest row label and cell. */
export function useGridSize(box: Probe, label: Probe, cell: Probe): GridSize {
  const [size, setSize] = useState<GridSize>({ columns: 0, label: 0, narrow: false });
  useLayoutEffect(() => {
    const elements = [box.current, label.current, cell.current].filter((e) => e !== null);
    if (elements.length < 3) return undefined;
    return observeSize(elements, () => {
      const rem = fontSizeOf(document.documentElement);
      const width = box.current?.clientWidth ?? 0;
      const labels = Math.ceil(label.current?.getBoundingClientRect().width ?? 0);
      const columns = columnsThatFit(width, labels, cell.current?.getBoundingClientRect().width ?? 0);
      setSize({ columns, label: labels, narrow: width < NARROW_BELOW_REM * rem });
    });
  }, [box, label, cell]);
  return size;
}
