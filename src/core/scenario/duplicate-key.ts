// Finds a repeated key in JSON text. JSON.parse keeps only the last value of such a key and reports nothing.

const STRING_OR_BRACE = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|[{}]/g;

/** Returns the first key that occurs twice in one object of valid JSON. `JSON.parse` silently keeps only the last value of such a key. */
export function findDuplicateKey(json: string): { readonly key: string; readonly line: number } | null {
  const openObjects: Set<string>[] = [];
  for (const match of json.matchAll(STRING_OR_BRACE)) {
    const [token, quoted, colon] = match;
    if (token === '{') openObjects.push(new Set());
    else if (token === '}') openObjects.pop();
    else if (colon !== undefined) {
      const key = JSON.parse(quoted!) as string;
      const keys = openObjects.at(-1)!;
      if (keys.has(key)) return { key, line: json.slice(0, match.index).split('\n').length };
      keys.add(key);
    }
  }
  return null;
}
