// Writes a PDF with one image per page. Pages are compressed as they are added, so only one is uncompressed at a time.
// Layout: header; image, content stream and page object for each page; page tree; catalog; info; cross-reference table.
import { strToU8, zlibSync } from 'fflate';

/** Reserved numbers for the objects that are written last because they refer to the others. */
const [PAGES, CATALOG, INFO] = [1, 2, 3];

export class PdfFile {
  private readonly title: string;
  private readonly chunks: Uint8Array<ArrayBuffer>[] = [];
  private length = 0;
  /** Byte offset of each object, indexed by object number. */
  private readonly offsets: number[] = [0, 0, 0, 0];
  private readonly pages: number[] = [];

  constructor(title: string) {
    this.title = title;
    // Bytes above 127 mark the file as binary.
    this.write('%PDF-1.7\n%');
    this.writeBytes(new Uint8Array([0xe2, 0xe3, 0xcf, 0xd3, 0x0a]));
  }

  /** Adds a page of `width` by `height` points. The image may have any resolution. */
  add(picture: ImageData, width: number, height: number): void {
    const size = `/Width ${picture.width} /Height ${picture.height}`;
    const image = this.stream(
      `/Type /XObject /Subtype /Image ${size} /ColorSpace /DeviceRGB /BitsPerComponent 8`,
      withoutAlpha(picture.data),
    );
    const drawing = this.stream('', strToU8(`${width} 0 0 ${height} 0 0 cm /Picture Do`));
    const page = this.offsets.length;
    const resources = `/Resources << /XObject << /Picture ${image} 0 R >> >>`;
    this.object(page, `<< /Type /Page /Parent ${PAGES} 0 R /MediaBox [0 0 ${width} ${height}] ${resources} /Contents ${drawing} 0 R >>`);
    this.pages.push(page);
  }

  end(): Blob {
    this.object(PAGES, `<< /Type /Pages /Count ${this.pages.length} /Kids [${this.pages.map((n) => `${n} 0 R`).join(' ')}] >>`);
    this.object(CATALOG, `<< /Type /Catalog /Pages ${PAGES} 0 R /ViewerPreferences << /DisplayDocTitle true >> >>`);
    this.object(INFO, `<< /Title ${toPdfString(this.title)} /Producer (Synod) >>`);
    const { length, offsets: begins } = this;
    const entries = begins.slice(1).map((at) => `${String(at).padStart(10, '0')} 00000 n \n`);
    this.write(`xref\n0 ${begins.length}\n0000000000 65535 f \n${entries.join('')}`);
    this.write(`trailer\n<< /Size ${begins.length} /Root ${CATALOG} 0 R /Info ${INFO} 0 R >>\nstartxref\n${length}\n%%EOF\n`);
    return new Blob(this.chunks, { type: 'application/pdf' });
  }

  /** Writes a compressed stream object and returns its object number. */
  private stream(entries: string, bytes: Uint8Array): number {
    const packed = zlibSync(bytes, { level: 6 });
    const number = this.offsets.length;
    this.offsets[number] = this.length;
    this.write(`${number} 0 obj\n<< ${entries} /Filter /FlateDecode /Length ${packed.length} >>\nstream\n`);
    this.writeBytes(packed);
    this.write('\nendstream\nendobj\n');
    return number;
  }

  private object(number: number, content: string): void {
    this.offsets[number] = this.length;
    this.write(`${number} 0 obj\n${content}\nendobj\n`);
  }

  private write(text: string): void {
    this.writeBytes(strToU8(text));
  }

  private writeBytes(bytes: Uint8Array): void {
    this.chunks.push(bytes as Uint8Array<ArrayBuffer>);
    this.length += bytes.length;
  }
}

function withoutAlpha(rgba: Uint8ClampedArray): Uint8Array {
  const rgb = new Uint8Array((rgba.length / 4) * 3);
  for (let from = 0, to = 0; from < rgba.length; from += 4, to += 3) {
    rgb[to] = rgba[from]!;
    rgb[to + 1] = rgba[from + 1]!;
    rgb[to + 2] = rgba[from + 2]!;
  }
  return rgb;
}

/** Encodes text as a hexadecimal UTF-16 string with a byte order mark, so it cannot be parsed as PDF syntax. */
const toPdfString = (text: string): string =>
  `<FEFF${Array.from({ length: text.length }, (_, i) => text.charCodeAt(i).toString(16).padStart(4, '0')).join('')}>`;
