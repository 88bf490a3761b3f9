// Spelling suggestions based on edit distance.

/** One typo is tolerated per this many letters. */
const LETTERS_PER_TYPO = 3;

/** Returns the closest candidate (the first in case of a tie), or null if none is close enough. */
export function nearestWord(word: string, candidates: readonly string[]): string | null {
  const maxEdits = Math.floor(word.length / LETTERS_PER_TYPO);
  let best: string | null = null;
  let bestEdits = maxEdits + 1;
  for (const other of candidates) {
    const edits = Math.abs(other.length - word.length) > maxEdits ? bestEdits : editDistance(word.toLowerCase(), other);
    if (edits < bestEdits) [best, bestEdits] = [other, edits];
  }
  return best;
}

/** Edit distance, computed row by row. Swapping two adjacent letters counts as one edit. */
function editDistance(a: string, b: string): number {
  let before: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const cost = a[i - 1] === b[j - 1] ? 0 : 1;
      next[j] = Math.min(row[j]! + 1, next[j - 1]! + 1, row[j - 1]! + cost);
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]) next[j] = Math.min(next[j]!, before[j - 2]! + 1);
    }
    [before, row] = [row, next];
  }
  return row[b.length]!;
}
