// Classifies the content of one submitted file. A text or link submission may carry a run; links are decoded here and never fetched.
import { findTraceUrlParams } from '../../../../base/index.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { isTraceText } from '../../../../runtime/engines/trace-engine.ts';
import { isChallengeFileText } from '../../../../core/scenario/challenge.ts';
import { looksLikeScenario } from '../../../../core/syntax/detect-format.ts';
import { fromBase64url, inflateText } from '../../../../core/trace/compression.ts';
import { parseJsonLines, type JsonObject } from '../../../../core/trace/read-lines.ts';
import { EMBEDDED_RUN_ELEMENT_ID } from '../../../../core/trace/standalone-page.ts';
import { readAnswersFile } from '../../lessons/state/answers.ts';
import { decodeText } from '../../../../runtime/files/decode-text.ts';
import { cleanImportedText } from '../../../../runtime/files/file-text.ts';

export interface SubmissionContent {
  /** `embedded` is a trace found in a text or link submission. `system` files are added by an operating system or a platform. */
  readonly kind: 'trace' | 'embedded' | 'scenario' | 'challenge' | 'answers' | 'system' | 'unusable';
  /** The file's text. Null if `kind` is `system` or `unusable`. */
  readonly text: string | null;
  /** The reason that the file cannot be graded, or '' for a run. */
  readonly refusal: string;
}

export const EXPECTED_SUBMISSION_MESSAGE = 'expected a .synod.json file from “Save submission”.';
const MAX_LINKS = 10;
/** Synod's links have at most 8,000 characters, which cannot decompress to more bytes than this. */
const MAX_LINKED_BYTES = 8_000_000;
const EXCERPT_LENGTH = 200;

export const makeUnusableSubmission = (refusal: string): SubmissionContent => ({ kind: 'unusable', text: null, refusal });

export const refuseInvalidText = (name: string): SubmissionContent =>
  makeUnusableSubmission(
    `${name} is not UTF-8 text; ${EXPECTED_SUBMISSION_MESSAGE} If it has a run or its link, save it as plain text in UTF-8.`,
  );

/** Whether the text is a file of lesson answers. Its fields may be in any order. */
export const isAnswersFile = (text: string): boolean => !isTraceText(text) && /^\s*\{[^]*"format"\s*:\s*"synod-answers"/.test(text);

/** Returns one result, or one per run if the file has links to several runs. */
export function readSubmissionContent(bytes: Uint8Array, name: string): readonly SubmissionContent[] {
  const raw = decodeText(bytes);
  if (raw === null) return [refuseInvalidText(name)];
  const read = cleanImportedText(raw, name);
  const known = read.ok ? classify(read.value, name) : null;
  if (known !== null) return [known];
  const embedded = raw.includes(`id="${EMBEDDED_RUN_ELEMENT_ID}"`) ? [] : readEmbedded(raw, name);
  return embedded.length > 0
    ? embedded
    : [makeUnusableSubmission(read.ok ? `${name} is not a Synod run; ${EXPECTED_SUBMISSION_MESSAGE}` : read.error)];
}

function classify(text: string, name: string): SubmissionContent | null {
  // A web page can have a pasted run in its first line.
  if (isTraceText(text) && !/^\s*</.test(text)) return { kind: 'trace', text, refusal: '' };
  if (isChallengeFileText(text))
    return { kind: 'challenge', text, refusal: `${name} is an assignment, not a run; ${EXPECTED_SUBMISSION_MESSAGE}` };
  if (looksLikeScenario(text)) return { kind: 'scenario', text, refusal: '' };
  if (!isAnswersFile(text)) return null;
  const answers = readAnswersFile(text, name);
  return answers.ok
    ? { kind: 'answers', text, refusal: `${name} contains lesson answers, not a run.` }
    : makeUnusableSubmission(answers.error);
}

function readEmbedded(raw: string, name: string): readonly SubmissionContent[] {
  const isHtml = /\.html?$/i.test(name);
  const text = isHtml ? htmlToText(raw) : raw;
  const jsonLines = text.match(/(?<![^\r\n])[^\S\r\n]*\{[^\r\n]*\}[^\S\r\n]*(?![^\r\n])/g) ?? [];
  const pasted = cleanImportedText(jsonLines.map((line) => `${line.trim()}\n`).join(''), name);
  if (pasted.ok && isTraceText(pasted.value)) return [{ kind: 'embedded', text: pasted.value, refusal: '' }];
  const linked = readLinks(`${raw}\n${text}`, name);
  if (linked.length > 0 || !isHtml) return linked;
  if (/_link\.html$/.test(name)) {
    const url = decodeEntities(/(?:url=|href=")([^"\s>]+)/i.exec(raw)?.[1] ?? '');
    return [makeUnusableSubmission(`${name} is a link that does not contain a run${excerpt(url)}. Synod does not download links.`)];
  }
  return [makeUnusableSubmission(`${name} is a text submission without a run${excerpt(text)}.`)];
}

function readLinks(text: string, name: string): readonly SubmissionContent[] {
  const payloads = findTraceUrlParams(text);
  if (payloads.length > MAX_LINKS)
    return [makeUnusableSubmission(`${name} has links to ${payloads.length} runs; expected at most ${MAX_LINKS}.`)];
  const results = payloads.map((payload) => decodeLink(payload, `The link in ${name}`));
  // The visible text of a link is often a shortened copy of its URL.
  const runs = results.filter(({ kind }) => kind === 'embedded');
  return runs.length > 0 ? runs : results.slice(0, 1);
}

function decodeLink(payload: string, subject: string): SubmissionContent {
  const bytes = fromBase64url(payload);
  if (bytes === null) return makeUnusableSubmission(`${subject} cannot be unpacked: it is incomplete or damaged.`);
  const result = drainGenerator(inflateText(bytes, subject, MAX_LINKED_BYTES));
  if (!result.ok) return makeUnusableSubmission(result.error);
  return isTraceText(result.value)
    ? { kind: 'embedded', text: result.value, refusal: '' }
    : makeUnusableSubmission(`${subject} does not contain a run.`);
}

/** Extracts the text of a rich-text editor's output. The result is only searched and quoted, never rendered as HTML. */
function htmlToText(html: string): string {
  const body = html.slice(Math.max(0, html.search(/<body\b/i)));
  return decodeEntities(body.replace(/<\/?(?:br|p|div|pre|li|tr|h\d)\b[^<>]*>/gi, '\n').replace(/<[^<>]*>/g, ''));
}

const ENTITIES: ReadonlyMap<string, string> = new Map(Object.entries({ amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: ' ' }));

const decodeEntities = (text: string): string =>
  text.replace(/&(?:#(\d{1,6}|x[\da-f]{1,5})|([a-z]+));/gi, (entity: string, code: string | undefined, name: string) =>
    code === undefined ? (ENTITIES.get(name) ?? entity) : String.fromCodePoint(Number(`0${code}`)),
  );

function excerpt(text: string): string {
  const line = text.replace(/\s+/g, ' ').trim().replace(/\.$/, '');
  return line === '' ? '' : `: “${line.slice(0, EXCERPT_LENGTH)}${line.length > EXCERPT_LENGTH ? '…' : ''}”`;
}

/** The name that the student typed into a trace or into lesson answers. Null for other files. */
export function submissionAuthorOf({ kind, text }: SubmissionContent): string | null {
  if (text === null || kind === 'challenge' || kind === 'scenario') return null;
  try {
    // A file of answers has already passed its reader.
    const [header] = kind === 'answers' ? [JSON.parse(text) as JsonObject] : parseJsonLines(text);
    const author = header!['author'];
    return typeof author === 'string' ? author : '';
  } catch {
    return '';
  }
}
