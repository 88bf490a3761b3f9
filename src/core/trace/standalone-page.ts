// Builds a standalone page by embedding a trace in the single-file HTML template from the build. In JSON, `<` occurs only inside strings,
// so escaping it as \u003c preserves the trace and keeps it inert in HTML.
import { ok, errorResult, type EventNumber, type Result } from '../../base/index.ts';

/** File name of the standalone template, served next to the app's own page. */
export const STANDALONE_HTML_FILENAME = 'stand-alone.html';
/** File name of the larger template, which has the sandbox and the editor for rule code. */
export const STANDALONE_CODE_HTML_FILENAME = 'stand-alone-code.html';
/** ID of the script element that holds the trace. */
export const EMBEDDED_RUN_ELEMENT_ID = 'synod-run';

/** The run and opening options embedded in a standalone page. */
export interface EmbeddedRun {
  /** Contents of a trace file or a lecture file, or '' if `fragment` opens the page's content. */
  readonly trace: string;
  readonly title: string;
  /** The event at which the page opens paused, or null to play from the start. */
  readonly event?: EventNumber | null;
  /** Show only the cluster view and playback controls, for use in slides. */
  readonly embed?: boolean;
  /** A URL fragment that the page opens when it has started, such as that of a lesson's link. */
  readonly fragment?: string;
  /** Set if `fragment` opens content with rule code. */
  readonly includesCode?: boolean | undefined;
}

const RUN_BEGINS = `<script type="application/x-ndjson" id="${EMBEDDED_RUN_ELEMENT_ID}"`;
const RUN_ENDS = '</script>';
const TITLE_BEGINS = '<title>';
const TITLE_ENDS = '</title>';

/** Embeds a run in the template, replacing any run that is already there. */
export function buildStandalonePage(template: string, run: EmbeddedRun): Result<string> {
  const titled = replaceBetween(template, TITLE_BEGINS, TITLE_ENDS, escapeHtml(run.title === '' ? 'Synod' : `${run.title} · Synod`));
  const filled = titled === null ? null : replaceBetween(titled, RUN_BEGINS, RUN_ENDS, `${attributesOf(run)}>${escapeTrace(run.trace)}`);
  return filled === null
    ? errorResult(`The template for standalone pages is invalid; expected a page with a title and an element ${EMBEDDED_RUN_ELEMENT_ID}.`)
    : ok(filled);
}

/** Returns the trace or the lecture file that `buildStandalonePage` embedded, or '' if the page has none. */
export function findEmbeddedTrace(page: string): string {
  const from = page.indexOf(RUN_BEGINS);
  return from < 0 ? '' : page.slice(page.indexOf('>', from) + 1, page.indexOf(RUN_ENDS, from));
}

/** Returns the fragment that `buildStandalonePage` embedded, or '' if the page has none. */
export function findEmbeddedFragment(page: string): string {
  const from = page.indexOf(RUN_BEGINS);
  const attributes = from < 0 ? '' : page.slice(from, page.indexOf('>', from));
  return / data-fragment="([^"]*)"/.exec(attributes)?.[1]!.replaceAll('&amp;', '&') ?? '';
}

/** Replaces the text between the delimiters `begins` and `ends`. Returns null if either is missing. */
function replaceBetween(page: string, begins: string, ends: string, replacement: string): string | null {
  const from = page.indexOf(begins);
  const to = from < 0 ? -1 : page.indexOf(ends, from);
  return to < 0 ? null : page.slice(0, from + begins.length) + replacement + page.slice(to);
}

const attributesOf = ({ event = null, embed = false, fragment = '' }: EmbeddedRun): string =>
  [event !== null && ` data-event="${event}"`, embed && ' data-embed=""', fragment !== '' && ` data-fragment="${escapeHtml(fragment)}"`]
    .filter(Boolean)
    .join('');

const escapeTrace = (trace: string): string => trace.replaceAll('<', '\\u003c');

export const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
