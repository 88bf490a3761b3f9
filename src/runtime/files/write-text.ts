// The one way in which generated text leaves Synod: as a file, a member of an archive, the content of the clipboard or the output of the
// CLI. It removes the guards of `verbatim`. Bytes and blobs never pass through here, so they stay as they are.
import { removeGuards } from '../../base/index.ts';

export const toOutputText = (text: string): string => removeGuards(text);

export const toOutputBytes = (text: string): Uint8Array => new TextEncoder().encode(toOutputText(text));

export const toOutputBlob = (text: string | readonly string[], type = ''): Blob => new Blob([text].flat().map(toOutputText), { type });
