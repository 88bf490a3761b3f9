// Writes the parts of a question bank in Moodle XML format. The requirements come from Moodle's importer (question/format/xml/format.php
// and question/format.php).
import { escapeXml } from '../view/drawing/to-svg.ts';
import { digestText, formatDigest } from '../../base/index.ts';

export const MOODLE_XML_START = '<?xml version="1.0" encoding="UTF-8"?>\n<quiz>\n';
export const MOODLE_XML_END = '</quiz>\n';

export interface MoodleQuestion {
  readonly id: string;
  readonly name: string;
  /** The default is 1. */
  readonly points?: number;
  readonly html: string;
  /** An image that `html` refers to as `@@PLUGINFILE@@/name`. */
  readonly file?: { readonly name: string; readonly base64: string };
  /** Shown after any answer. */
  readonly feedbackHtml: string;
  readonly options: readonly { readonly html: string; readonly feedbackHtml: string; readonly right: boolean }[];
  /** True if Moodle gives each student another order of the options. */
  readonly shufflesOptions?: boolean;
}

/** Wraps a value in `<text>`, escaped so that the importer does not parse it as elements. */
const text = (value: string): string => `<text>${escapeXml(value)}</text>`;

/** Moodle strips anything that looks like a tag from the name of a question or a category. */
const replaceAngleBrackets = (name: string): string => name.replaceAll('<', '‹').replaceAll('>', '›');

/** Moodle doubles a slash in a name. A space, which Moodle trims, keeps a slash at either end apart from the path's separator. */
const escapeCategoryName = (name: string): string =>
  replaceAngleBrackets(name).replaceAll('/', '//').replace(/^\//, ' /').replace(/\/$/, '/ ');

/** Starts a category below "Synod" for the questions that follow. */
export const renderMoodleCategory = (path: readonly string[], infoHtml: string): string => `<question type="category">
<category>${text(`$course$/top/Synod/${path.map(escapeCategoryName).join('/')}`)}</category>
<info format="html">${text(infoHtml)}</info>
</question>
`;

function renderCommonElements({ id, name, points = 1, html, file, feedbackHtml }: Omit<MoodleQuestion, 'options'>): string {
  const fileXml = file === undefined ? '' : `\n<file name="${escapeXml(file.name)}" path="/" encoding="base64">${file.base64}</file>\n`;
  return `<name>${text(replaceAngleBrackets(name))}</name>
<questiontext format="html">${text(html)}${fileXml}</questiontext>
<generalfeedback format="html">${text(feedbackHtml)}</generalfeedback>
<defaultgrade>${points}</defaultgrade>
<penalty>0.3333333</penalty>
<hidden>0</hidden>
<idnumber>${escapeXml(id)}</idnumber>`;
}

export function renderMoodleQuestion(question: MoodleQuestion): string {
  const answers = question.options.map(
    (option) =>
      `<answer fraction="${option.right ? 100 : 0}" format="html">${text(option.html)}<feedback format="html">${text(option.feedbackHtml)}</feedback></answer>`,
  );
  return `<question type="multichoice">
${renderCommonElements(question)}
<single>true</single>
<shuffleanswers>${question.shufflesOptions === true}</shuffleanswers>
<answernumbering>abc</answernumbering>
${answers.join('\n')}
</question>
`;
}

/** A question with a written answer. Its grader sees the feedback. The importer has a default for each setting of the answer field. */
export const renderMoodleEssay = (question: Omit<MoodleQuestion, 'options'>): string => `<question type="essay">
${renderCommonElements(question)}
<graderinfo format="html">${text(question.feedbackHtml)}</graderinfo>
</question>
`;

/** The length of Moodle's database column, in characters. */
const MAX_LENGTH = 100;

export type MoodleIdAllocator = (name: string) => string;

/** Returns an allocator for one file. A name that is too long or already used gets a hash suffix, which is the same in every export. */
export function makeMoodleIdAllocator(): MoodleIdAllocator {
  const used = new Set<string>();
  return (name) => {
    const full = `synod-${name}`;
    let id = full;
    for (let attempt = 0; [...id].length > MAX_LENGTH || used.has(id); attempt++) {
      const suffix = `-${formatDigest(digestText(`${full} ${attempt}`))}`;
      id = [...full].slice(0, MAX_LENGTH - suffix.length).join('') + suffix;
    }
    used.add(id);
    return id;
  };
}
