// Spelling suggestions based on edit distance.

/** One typo is tolerated per this many letters. */
const LETTERS_PER_MISTAKE = 3;

/** Returns the closest candidate (the first in case of a tie), or null if none is close enough. */
export function nearestWord(word: string, among: readonly string[]): string | null {
  const most = Math.floor(word.length / LETTERS_PER_MISTAKE);
  let best: string | null = null;
  let least = most + 1;
  for (const other of among) {
    const mistakes = Math.abs(other.length - word.length) > most ? least : distance(word.toLowerCase(), other);
    if (mistakes < least) [best, least] = [other, mistakes];
  }
  return best;
}

/** Edit distance, computed row by row. Swapping two adjacent letters counts as one edit. */
function distance(a: string, b: string): number {
  let before: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const same = a[i - 1] === b[j - 1] ? 0 : 1;
      next[j] = Math.min(row[j]! + 1, next[j - 1]! + 1, row[j - 1]! + same);
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]) next[j] = Math.min(next[j]!, before[j - 2]! + 1);
    }
    [before, row] = [row, next];
  }
  return row[b.length]!;
}
