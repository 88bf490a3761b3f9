// `synod export --format html`: embeds a run in the standalone page template from dist/.
import { readFileSync } from 'node:fs';
import { isTraceText } from '../runtime/engines/trace-engine.ts';
import { buildStandalonePage, STANDALONE_HTML_FILENAME } from '../core/trace/standalone-page.ts';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import { readTraceOrThrow } from '../runtime/traces/open-source.ts';
import { resolveDistFile } from './built-page.ts';
import { readScenarioText } from './files.ts';
import type { ProgressReporter } from './progress-reporter.ts';
import { recordScenarioTrace } from './run-command.ts';
import { engineForScenario } from './scenario-source.ts';

/** Returns a page with the run from a trace or scenario file. The page opens at `event`, or plays from the start if that is null. */
export async function renderStandalonePage(
  name: string,
  event: number | null,
  branch: string | null,
  reporter: ProgressReporter,
): Promise<string> {
  if (branch !== null)
    throw new UserFacingError('html holds all branches of the run, and opens the current one: --branch is for the other formats.');
  const { trace, title } = await traceOf(name, reporter);
  const template = resolveDistFile(STANDALONE_HTML_FILENAME);
  const filled = buildStandalonePage(readFileSync(template, 'utf8'), { trace, title, event, embed: false });
  if (!filled.ok) throw new UserFacingError(`${template}: ${filled.error} Build it anew: npm run build.`);
  return filled.value;
}

async function traceOf(name: string, reporter: ProgressReporter): Promise<{ readonly trace: string; readonly title: string }> {
  const text = readScenarioText(name);
  if (isTraceText(text)) return { trace: text, title: readTraceOrThrow({ name, text }).run.title };
  return recordScenarioTrace(await engineForScenario({ name, text }), null, reporter);
}
