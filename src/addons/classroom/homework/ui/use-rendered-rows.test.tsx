// @vitest-environment happy-dom
// @module-tag slow
import { renderHook, waitFor } from '@testing-library/react';
import { expect, it } from 'vitest';
import { useRenderedRows } from './use-rendered-rows.ts';

it('starts with the first rows of a large class, and ends with all of them, also after more are added', async () => {
  const listRows = (length: number): number[] => Array.from({ length }, (_, i) => i);
  const { result, rerender } = renderHook((length: number) => useRenderedRows(listRows(length)), { initialProps: 120 });
  expect(result.current).toEqual(listRows(50));
  await waitFor(() => expect(result.current).toEqual(listRows(120)), { timeout: 60_000 });
  rerender(260);
  await waitFor(() => expect(result.current).toEqual(listRows(260)), { timeout: 60_000 });
});
