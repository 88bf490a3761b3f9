/** Returns the hexadecimal digits of a character's code point in two rows, which stand in for a glyph that no font has. */
export function codePointRowsOf(character: string): readonly [string, string] {
  const codePoint = character.codePointAt(0)!;
  const width = codePoint > 0xffff ? 3 : 2;
  const digits = codePoint
    .toString(16)
    .toUpperCase()
    .padStart(2 * width, '0');
  return [digits.slice(0, width), digits.slice(width)];
}
