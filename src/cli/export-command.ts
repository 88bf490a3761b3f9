// `synod export`: replays a run and writes it in another tool's format, or as a standalone page, a lesson or an SVG image.
import type { Source } from '../runtime/engines/engine.ts';
import { looksLikeOtherLog, readOtherLog } from '../core/trace/other-log.ts';
import { otherLogPicture } from '../features/import-log/model/other-log-picture.ts';
import { toSvg } from '../core/view/picture/to-svg.ts';
import { Refused } from '../runtime/host/refused.ts';
import { lessonText } from '../features/export/job/lesson.ts';
import { tracesOf } from '../runtime/traces/traces-of.ts';
import { EXIT, HTML, LESSON, SVG, type Exit, type Options } from './command-line.ts';
import { sourceOf } from './files.ts';
import { writeTexts } from './output.ts';
import { paced } from './pace.ts';
import { pictureAt } from './picture-at.ts';
import { sourceWithEngine } from './scenario-source.ts';
import { standAlonePage } from './stand-alone-page.ts';
import { written } from './working.ts';

export async function exportCommand({ files, format, out, every, event, branch, progress }: Options): Promise<Exit> {
  await paced('export', progress, async (pace) => {
    if (format === HTML) return writeTexts(out, [await standAlonePage(files[0]!, event, branch, pace)], pace);
    if (format === LESSON) return writeTexts(out, [lessonText(sourceOf(files[0]!, branch))], pace);
    const source = await sourceWithEngine(files[0]!, branch);
    if (format === SVG && looksLikeOtherLog(source.text)) return writeTexts(out, [drawnLog(source)], pace);
    const traces = await tracesOf(source);
    if (format === SVG) return writeTexts(out, pictureAt(traces.walk(source), event, pace), pace);
    await written(out, traces.write(source, { format: format!, every }), pace);
  });
  return EXIT.done;
}

function drawnLog({ name, text }: Source): string {
  const log = readOtherLog(text);
  if (!log.ok) throw new Refused(`${name}: ${log.error}`);
  return toSvg(otherLogPicture(log.value, name, 'light'));
}
