// Creates PDF files in the CLI. Import this module on demand, because it loads the PDF library.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { create as openFont } from 'fontkit';
import type { PrintDocument } from '../core/print/document.ts';
import { writeDocumentPdf } from '../runtime/pdf/document-pdf.ts';
import { writeImagesPdf } from '../runtime/pdf/pdf-file.ts';
import type { PdfFonts, SystemFont } from '../runtime/pdf/pdf-text.ts';
import { PACKAGE_ROOT } from './built-page.ts';
import type { VectorImage } from '../core/view/drawing/shapes.ts';
import { recordInput } from './input-protection.ts';
import { printStderr } from './output.ts';

export const createDocumentPdf = async (document: PrintDocument): Promise<Uint8Array> =>
  new Uint8Array(await (await writeDocumentPdf(document, loadFonts())).arrayBuffer());

export const createImagesPdf = async (title: string, images: Iterable<VectorImage>, showsAnswers = false): Promise<Uint8Array> =>
  new Uint8Array(await (await writeImagesPdf(title, images, loadFonts(), showsAnswers)).arrayBuffer());

function loadFonts(): PdfFonts {
  let failures = 0;
  return {
    regular: readBundledFont('DejaVuSansCondensed'),
    bold: readBundledFont('DejaVuSansCondensed-Bold'),
    mono: readBundledFont('DejaVuSansMono'),
    findSystemFont(codePoint) {
      const font = failures < MAX_FAILED_SEARCHES ? findSystemFont(codePoint) : null;
      if (font === null && failures++ === 0)
        printStderr(
          `Warning: no installed font has the character U+${codePoint.toString(16).toUpperCase()}, so the PDF shows its code point in a box. Install a font for it, or create the PDF in the app.`,
        );
      return font;
    },
  };
}

/** Each search for a system font starts a process, so the PDF writer stops searching after this many failures. */
const MAX_FAILED_SEARCHES = 20;

/** A checkout has the fonts in node_modules. An installed package has them in the built app, with a hash in the name. */
function readBundledFont(name: string): Uint8Array {
  const source = join(PACKAGE_ROOT, 'node_modules/dejavu-fonts-ttf/ttf', `${name}.ttf`);
  if (existsSync(source)) return readFileSync(source);
  const assets = join(PACKAGE_ROOT, 'dist/assets');
  const pattern = new RegExp(`^${name}-[\\w-]{8}\\.ttf$`);
  return readFileSync(join(assets, readdirSync(assets).find((file) => pattern.test(file)) ?? `${name}.ttf`));
}

/** East Asian fonts of macOS and Windows, which do not have fontconfig. The second column is the PostScript name. */
const WINDOWS_FONTS = join(process.env['WINDIR'] ?? 'C:\\Windows', 'Fonts');
const WELL_KNOWN_FONTS = [
  ['/System/Library/Fonts/Supplemental/Arial Unicode.ttf'],
  [join(WINDOWS_FONTS, 'msyh.ttc'), 'MicrosoftYaHei'],
  [join(WINDOWS_FONTS, 'malgun.ttf')],
];

function findSystemFont(codePoint: number): SystemFont | null {
  const pattern = `:charset=${codePoint.toString(16)}:outline=true:color=false`;
  const match = spawnSync('fc-match', ['--format', '%{file}\n%{postscriptname}', pattern], { encoding: 'utf8' });
  for (const [path = '', name] of [...(match.status === 0 ? [match.stdout.split('\n')] : []), ...WELL_KNOWN_FONTS]) {
    try {
      recordInput(path);
      const font = { bytes: readFileSync(path), ...(/\.[ot]tc$/i.test(path) && name !== undefined ? { postscriptName: name } : {}) };
      if (openFont(font.bytes, font.postscriptName).hasGlyphForCodePoint(codePoint)) return font;
    } catch {
      // The file is missing, or fontkit cannot read its format.
      continue;
    }
  }
  return null;
}
