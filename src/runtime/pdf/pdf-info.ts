// The document information in Synod's PDF files. The CLI reads it to recognize a file that it must not publish or replace.

export const PDF_CREATOR = 'Synod';
/** Marks slides that show the answer to a question. */
export const ANSWERS_KEYWORD = 'synod:answers';
/** Marks the sheets of an exam. */
export const EXAM_KEYWORD = 'synod:exam';

/** `pdf` has one character for each byte. Returns null unless the file is as Synod wrote it. */
export function readPdfInfo(pdf: string): { readonly title: string; readonly keywords: string } | null {
  if (readField(pdf, 'Creator') !== PDF_CREATOR) return null;
  return { title: readField(pdf, 'Title'), keywords: readField(pdf, 'Keywords') };
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', f: '\f' };

/** PDFKit writes each value as an object of its own: one line with a string in ASCII, or in UTF-16 after a byte order mark. */
function readField(pdf: string, name: string): string {
  const object = new RegExp(`\n/${name} (\\d{1,9}) 0 R\n`).exec(pdf)?.[1];
  const escaped = object === undefined ? '' : (new RegExp(`\n${object} 0 obj\n\\((.*)\\)\n`).exec(pdf)?.[1] ?? '');
  const bytes = escaped.replaceAll(/\\(.)/g, (_, character: string) => ESCAPES[character] ?? character);
  if (!bytes.startsWith('\xfe\xff')) return bytes;
  return bytes.slice(2).replaceAll(/../gs, (pair) => String.fromCharCode(pair.charCodeAt(0) * 256 + pair.charCodeAt(1)));
}
