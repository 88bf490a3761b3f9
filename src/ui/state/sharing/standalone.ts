// Reads the data embedded in a standalone page: its run, its opening options and its own HTML, from which other pages are exported. Read
// once before rendering.
import { parseEventNumber, parseFragment } from '../../../base/index.ts';
import { EMBEDDED_RUN_ELEMENT_ID, type EmbeddedRun } from '../../../core/trace/standalone-page.ts';

export interface StandalonePageData extends Required<Omit<EmbeddedRun, 'title' | 'trace' | 'includesCode'>> {
  /** The embedded trace text, or null if the page has none. */
  readonly trace: string | null;
  /** The page's original HTML. */
  readonly source: string;
}

function readStandalonePage(): StandalonePageData | null {
  const element = document.getElementById(EMBEDDED_RUN_ELEMENT_ID);
  if (element === null) return null;
  const { event, embed, fragment = '' } = element.dataset;
  const trace = element.textContent;
  return {
    trace: trace.trim() === '' ? null : trace,
    event: parseEventNumber(event),
    embed: embed !== undefined,
    fragment,
    source: sourceOf(document.documentElement),
  };
}

/** Serializes the page without the code and styles that were unpacked at startup. */
function sourceOf(root: HTMLElement): string {
  const copy = root.cloneNode(true) as HTMLElement;
  for (const unpacked of copy.querySelectorAll('[data-unpacked]')) unpacked.remove();
  // The HTML parser moves trailing whitespace into the body, where it would accumulate with each export.
  return `<!doctype html>\n${copy.outerHTML.replace(/\s*<\/body>\s*<\/html>$/, '\n</body>\n</html>')}\n`;
}

export const standalonePageData: StandalonePageData | null = typeof document === 'undefined' ? null : readStandalonePage();

/** URL fragment of the projector window (projector-window.ts). */
export const PROJECTOR_HASH = '#projector';
export const isProjectorPage: boolean = typeof location !== 'undefined' && location.hash === PROJECTOR_HASH;

const hasStartParam = (name: string): boolean => typeof location !== 'undefined' && parseFragment(location.hash).has(name);

export const startsInEmbedMode: boolean = standalonePageData?.embed === true || hasStartParam('embed');

/** A reload must return to the audience view, because the ordinary page would show the private notes to the class. */
export const startsInAudienceView: boolean = hasStartParam('present');
