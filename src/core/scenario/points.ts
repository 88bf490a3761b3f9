// The points of a goal, an answer or an exam question.

export const MAX_POINTS = 1_000;

/** Parses a number of points with at most two decimals, written with a decimal point or comma. */
export function parsePoints(text: string): number | null {
  const points = /^(\d{1,4}([.,]\d{0,2})?|[.,]\d{1,2})$/.test(text.trim()) ? Number(text.replace(',', '.')) : Infinity;
  return points <= MAX_POINTS ? points : null;
}
