// Exports a run as a standalone page. The template is fetched on demand from the app's folder; a standalone page uses its own source.
import { buildStandalonePage, STANDALONE_HTML_FILENAME, type EmbeddedRun } from '../../core/trace/standalone-page.ts';
import { standalonePageData } from './standalone.ts';

export type StandalonePageOptions = Omit<EmbeddedRun, 'trace' | 'title'>;

/** Builds a self-contained HTML file that plays the trace. Throws a user-facing error if the template cannot be loaded. */
export async function makeStandalonePage(trace: string, title: string, options: StandalonePageOptions = {}): Promise<Blob> {
  const template = standalonePageData?.source ?? (await fetchTemplate());
  const filled = buildStandalonePage(template, { ...options, title, trace });
  if (!filled.ok) throw new Error(filled.error);
  return new Blob([filled.value], { type: 'text/html;charset=utf-8' });
}

async function fetchTemplate(): Promise<string> {
  const url = new URL(STANDALONE_HTML_FILENAME, document.baseURI);
  let response: Response;
  try {
    response = await fetch(url);
  } catch {
    throw new Error(`The template ${STANDALONE_HTML_FILENAME} could not be loaded. Check the network connection.`);
  }
  if (!response.ok) throw new Error(`The template ${STANDALONE_HTML_FILENAME} is missing. The server answered ${response.status}.`);
  return response.text();
}
