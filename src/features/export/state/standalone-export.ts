// Exports a run as a standalone page. The template is fetched on demand from the app's folder; a standalone page uses its own source.
import type { EventNumber } from '../../../base/units.ts';
import { buildStandalonePage, STANDALONE_TEMPLATE_NAME } from '../../../core/trace/standalone-page.ts';
import { standalonePage } from '../../../ui/state/standalone.ts';

export interface StandaloneOptions {
  /** Event at which the page opens, paused. If null, the page plays from the start. */
  readonly event?: EventNumber | null;
  /** Shows only the cluster view and the timeline, for embedding in slides. */
  readonly embed?: boolean;
}

/** Builds a self-contained HTML file that plays the trace. Throws a user-facing error if the template cannot be loaded. */
export async function makeStandalonePage(trace: string, title: string, options: StandaloneOptions = {}): Promise<Blob> {
  const template = standalonePage?.source ?? (await fetchTemplate());
  const filled = buildStandalonePage(template, { trace, title, event: options.event ?? null, embed: options.embed ?? false });
  if (!filled.ok) throw new Error(filled.error);
  return new Blob([filled.value], { type: 'text/html;charset=utf-8' });
}

async function fetchTemplate(): Promise<string> {
  const url = new URL(STANDALONE_TEMPLATE_NAME, document.baseURI);
  let response: Response;
  try {
    response = await fetch(url);
  } catch {
    throw new Error(
      `The template ${STANDALONE_TEMPLATE_NAME} could not be loaded from where this page came from; expected to reach it there.`,
    );
  }
  if (!response.ok)
    throw new Error(`The template ${STANDALONE_TEMPLATE_NAME} is not beside this page: the server answered ${response.status}.`);
  return response.text();
}
