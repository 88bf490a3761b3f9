import { useEffect, useState } from 'react';

const ROWS_PER_TASK = 50;

/** Returns the first rows, and more in each later task until it has all. Rendering a large class at once would block the page. */
export function useRenderedRows<Row>(rows: readonly Row[]): readonly Row[] {
  const [count, setCount] = useState(ROWS_PER_TASK);
  const isComplete = count >= rows.length;
  useEffect(() => {
    if (isComplete) return undefined;
    // Waiting for a frame keeps the layout of each part in a task of its own.
    const frame = requestAnimationFrame(() => setCount(count + ROWS_PER_TASK));
    return () => cancelAnimationFrame(frame);
  }, [count, isComplete]);
  return rows.slice(0, count);
}
