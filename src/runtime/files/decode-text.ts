// Turns the bytes of a user's file into text, in the encoding that its byte-order mark names, or else UTF-8.
import { makeStrictDecoder, type StrictDecoder } from '../../base/decode-strictly.ts';

type UnicodeEncoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** Returns null if the file has no byte-order mark. */
export function readByteOrderMark([first, second, third]: Uint8Array): UnicodeEncoding | null {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  return first === 0xef && second === 0xbb && third === 0xbf ? 'utf-8' : null;
}

/** For a file that begins with `start`. A NUL is invalid, because ASCII in UTF-16 without a mark would otherwise pass for UTF-8. */
export function makeFileDecoder(start: Uint8Array): StrictDecoder {
  const decode = makeStrictDecoder(readByteOrderMark(start) ?? 'utf-8');
  return (bytes, isLast) => {
    const text = decode(bytes, isLast);
    return text?.includes('\0') === false ? text : null;
  };
}

/** Returns null unless the file is text. */
export const decodeText = (bytes: Uint8Array): string | null => makeFileDecoder(bytes)(bytes, true);

/** Like `decodeText`, for the first bytes of a file. */
export const decodeTextStart = (bytes: Uint8Array): string | null => makeFileDecoder(bytes)(bytes, false);

export const describeInvalidText = (name: string): string =>
  `${name} is not UTF-8 text: it has invalid bytes or a NUL. Save text as plain UTF-8.`;
