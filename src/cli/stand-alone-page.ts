// `synod export --format html`: embeds a run in the standalone page template from dist/.
import { readFileSync } from 'node:fs';
import { isTrace } from '../runtime/engines/engine-of.ts';
import { fillPage, TEMPLATE_NAME } from '../core/trace/stand-alone.ts';
import { Refused } from '../runtime/host/refused.ts';
import { openTrace } from '../runtime/traces/opened.ts';
import { builtFile } from './built-page.ts';
import { scenarioText } from './files.ts';
import type { Pace } from './pace.ts';
import { traceScenario } from './run-command.ts';
import { engineForScenario } from './scenario-source.ts';

/** Returns a page with the run from a trace or scenario file. The page opens at `event`, or plays from the start if that is null. */
export async function standAlonePage(name: string, event: number | null, branch: string | null, pace: Pace): Promise<string> {
  if (branch !== null)
    throw new Refused('html holds all branches of the run, and opens the current one: --branch is for the other formats.');
  const { trace, title } = await traceOf(name, pace);
  const template = builtFile(TEMPLATE_NAME);
  const filled = fillPage(readFileSync(template, 'utf8'), { trace, title, event, embed: false });
  if (!filled.ok) throw new Refused(`${template}: ${filled.error} Build it anew: npm run build.`);
  return filled.value;
}

async function traceOf(name: string, pace: Pace): Promise<{ readonly trace: string; readonly title: string }> {
  const text = scenarioText(name);
  if (isTrace(text)) return { trace: text, title: openTrace({ name, text }).run.title };
  return traceScenario(await engineForScenario({ name, text }), null, pace);
}
