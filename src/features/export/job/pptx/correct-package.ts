// Corrects the package that PptxGenJS 4.0.1 writes. LibreOffice and Keynote ignore its faults, but PowerPoint can ask to repair the file.
// The numbers are those of the library's issues at https://github.com/gitbrent/PptxGenJS/issues.
import { strFromU8, strToU8, unzipSync, zipSync, type Zippable } from 'fflate';

const THEME = 'ppt/theme/theme1.xml';
const NOTES_THEME = 'ppt/theme/theme2.xml';

type Correction = (xml: string, partNames: ReadonlySet<string>) => string;

/** The library escapes the users' texts, so no pattern with `<` can match inside them. */
const CORRECTIONS: readonly (readonly [partName: RegExp, correct: Correction])[] = [
  // The content types name one slide master for each slide, although there is only one (1444).
  [
    /^\[Content_Types]/,
    (xml, names) => xml.replaceAll(/<Override PartName="\/([^"]+)"[^>]*>/g, (tag, name: string) => (names.has(name) ? tag : '')),
  ],
  // They also name the extensions of media that the package does not have (1449).
  [/^\[Content_Types]/, (xml) => xml.replaceAll(/<Default Extension="(?!(xml|rels|png)")[^>]*>/g, '')],
  // The notes master needs a theme of its own (1449).
  [/^\[Content_Types]/, (xml) => xml.replace(/<Override PartName="\/ppt\/theme\/[^>]*>/, (tag) => tag + tag.replace(THEME, NOTES_THEME))],
  [/notesMaster1\.xml\.rels$/, (xml) => xml.replace('theme1.xml', 'theme2.xml')],
  // The schema lists the notes master before the slides.
  [
    /^ppt\/presentation\.xml$/,
    (xml) => xml.replace(/(<p:sldIdLst>.*?<\/p:sldIdLst>)(<p:notesMasterIdLst>.*?<\/p:notesMasterIdLst>)/, '$2$1'),
  ],
  // A solid background lacks its list of effects (1442).
  [/slideLayout\d+\.xml$/, (xml) => xml.replace('</a:solidFill></p:bgPr>', '</a:solidFill><a:effectLst/></p:bgPr>')],
  // The properties of a paragraph are repeated before each of its runs.
  [/slide\d+\.xml$/, (xml) => xml.replaceAll(/(?<=<\/a:r>)<a:pPr\b.*?<\/a:pPr>/g, '')],
  // Speaker notes are one run, in which a line break is only white space.
  [/notesSlide\d+\.xml$/, (xml) => xml.replaceAll(/<a:t>[^<]*/g, (text) => text.replaceAll('\r\n', '</a:t></a:r></a:p><a:p><a:r><a:t>'))],
];

/** Also removes the ZIP entries of folders, and compresses the XML, which the library only stores. */
export function correctPackage(written: Uint8Array): Uint8Array<ArrayBuffer> {
  const parts = unzipSync(written, { filter: ({ name }) => !name.endsWith('/') });
  parts[NOTES_THEME] = parts[THEME]!;
  const names = new Set(Object.keys(parts));
  const corrected: Zippable = {};
  for (const [name, bytes] of Object.entries(parts)) {
    const corrections = CORRECTIONS.filter(([pattern]) => pattern.test(name));
    const content =
      corrections.length === 0 ? bytes : strToU8(corrections.reduce((xml, [, correct]) => correct(xml, names), strFromU8(bytes)));
    corrected[name] = [content, { level: name.endsWith('.png') ? 0 : 6 }];
  }
  return zipSync(corrected) as Uint8Array<ArrayBuffer>;
}
