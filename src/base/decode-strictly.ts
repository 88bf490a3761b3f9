// Node, browsers and workers all have a TextDecoder, but the types of the deterministic layers do not.
declare const TextDecoder: new (
  encoding: string,
  options: { readonly fatal: boolean },
) => { decode(bytes: Uint8Array, options: { readonly stream: boolean }): string };

/** Returns null for bytes that are invalid in the encoding. Unless `isLast` is set, the bytes may end within a character. */
export type StrictDecoder = (bytes: Uint8Array, isLast: boolean) => string | null;

export function makeStrictDecoder(encoding: string): StrictDecoder {
  const decoder = new TextDecoder(encoding, { fatal: true });
  return (bytes, isLast) => {
    try {
      return decoder.decode(bytes, { stream: !isLast });
    } catch {
      return null;
    }
  };
}

export const decodeStrictly = (bytes: Uint8Array, encoding = 'utf-8'): string | null => makeStrictDecoder(encoding)(bytes, true);
