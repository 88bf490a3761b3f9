// Builds a standalone page by embedding a trace in the single-file HTML template from the build. In JSON, `<` occurs only inside strings,
// so escaping it as \u003c preserves the trace and keeps it inert in HTML.
import type { EventNumber } from '../../base/units.ts';
import { ok, refuse, type Result } from '../../base/result.ts';

/** File name of the standalone template, served next to the app's own page. */
export const TEMPLATE_NAME = 'stand-alone.html';
/** ID of the script element that holds the trace. */
export const RUN_ELEMENT = 'synod-run';
export const MAX_PAGE_BYTES = 2_000_000;

/** The run and opening options embedded in a standalone page. */
export interface PageRun {
  /** Contents of the trace file. */
  readonly trace: string;
  readonly title: string;
  /** The event at which the page opens paused, or null to play from the start. */
  readonly event: EventNumber | null;
  /** Show only the stage and time controls, for use in slides. */
  readonly embed: boolean;
}

const RUN_BEGINS = `<script type="application/x-ndjson" id="${RUN_ELEMENT}"`;
const RUN_ENDS = '</script>';
const TITLE_BEGINS = '<title>';
const TITLE_ENDS = '</title>';

/** Embeds a run in the template, replacing any run that is already there. */
export function fillPage(template: string, run: PageRun): Result<string> {
  const titled = replaceBetween(template, TITLE_BEGINS, TITLE_ENDS, escapeText(run.title === '' ? 'Synod' : `${run.title} · Synod`));
  const filled = titled === null ? null : replaceBetween(titled, RUN_BEGINS, RUN_ENDS, `${attributesOf(run)}>${escapeTrace(run.trace)}`);
  return filled === null
    ? refuse(
        `What should be the template of the stand-alone page is another page; expected one with a title and an element ${RUN_ELEMENT}.`,
      )
    : ok(filled);
}

/** Replaces the text between two markers. Returns null if a marker is missing. */
function replaceBetween(page: string, begins: string, ends: string, by: string): string | null {
  const from = page.indexOf(begins);
  const to = from < 0 ? -1 : page.indexOf(ends, from);
  return to < 0 ? null : page.slice(0, from + begins.length) + by + page.slice(to);
}

function attributesOf({ event, embed }: PageRun): string {
  return `${event === null ? '' : ` data-event="${event}"`}${embed ? ' data-embed=""' : ''}`;
}

const escapeTrace = (trace: string): string => trace.replaceAll('<', '\\u003c');

const escapeText = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
