// Exports a run as a standalone page. The template is fetched on demand from the app's folder; a standalone page uses its own source.
import { buildStandalonePage, type EmbeddedRun } from '../../../core/trace/standalone-page.ts';
import { standaloneTemplateNameOf } from '../../../core/trace/standalone-template.ts';
import { standalonePageData } from './standalone.ts';

export type StandalonePageOptions = Omit<EmbeddedRun, 'trace' | 'title'>;

/** Builds a self-contained HTML file that plays the trace. Throws a user-facing error if the template cannot be loaded. */
export async function makeStandalonePage(trace: string, title: string, options: StandalonePageOptions = {}): Promise<Blob> {
  const run = { ...options, title, trace };
  const template = standalonePageData?.source ?? (await fetchTemplate(standaloneTemplateNameOf(run)));
  const filled = buildStandalonePage(template, run);
  if (!filled.ok) throw new Error(filled.error);
  return new Blob([filled.value], { type: 'text/html;charset=utf-8' });
}

/** Returns the template of this page's own build. The build names its path and version in the page, unlike the development server. */
async function fetchTemplate(name: string): Promise<string> {
  const reference = document.querySelector<HTMLMetaElement>(`meta[name="${name}"]`);
  const response = await fetch(new URL(reference?.content ?? name, document.baseURI), { cache: 'no-cache' }).catch(() => null);
  if (response === null) throw new Error(`The template ${name} could not be loaded. Check the network connection.`);
  if (!response.ok && response.status !== 404)
    throw new Error(`The template ${name} could not be loaded. The server answered ${response.status}.`);
  const template = await response.text();
  if (!response.ok || !template.includes(reference?.dataset['version'] ?? ''))
    throw new Error('The server no longer has the template of this version of Synod. Reload the page, and export again.');
  return template;
}
