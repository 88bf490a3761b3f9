// Recognizes the two binary formats that Synod opens: ZIP archives, and the Excel workbooks among them.
import { unzipSync } from 'fflate';

export const isZip = ([p, k, record]: Uint8Array): boolean => p === 0x50 && k === 0x4b && (record === 3 || record === 5);

/** `bytes` must be the whole file, because the directory of a ZIP archive is at its end. */
export function isWorkbook(bytes: Uint8Array): boolean {
  let hasWorkbook = false;
  const filter = ({ name }: { readonly name: string }): boolean => {
    hasWorkbook ||= name === 'xl/workbook.xml';
    return false;
  };
  try {
    if (isZip(bytes)) unzipSync(bytes, { filter });
  } catch {
    // A truncated archive has no directory.
  }
  return hasWorkbook;
}
