// A student's copy of an old run may have been upgraded or continued on the current engine since it was published. A correction compares
// histories, so the published versions first take the same way.
import { isOldEngine } from '../../../../core/sim/engines.ts';
import { writeTrace } from '../../../../core/trace/trace-file.ts';
import { loadOldRuns } from '../../../../runtime/engines/load-old-runs.ts';
import { detectTraceEngine } from '../../../../runtime/engines/trace-engine.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';
import { correctRun, readCourseTrace, type RunCorrection, type Versions } from './correct-run.ts';

type Driver = Pick<JobContext, 'drive'>;

export const correctRunOfAnyEngine = async (versions: Versions, driver: Driver): Promise<RunCorrection> =>
  correctRun(await matchEngines(versions, driver));

const isOldTrace = (text: string): boolean => text !== '' && isOldEngine(detectTraceEngine(text));

async function matchEngines(versions: Versions, driver: Driver): Promise<Versions> {
  if (isOldTrace(versions.copy)) return versions;
  const [base, published] = [await upgradeTrace(versions.base, driver), await upgradeTrace(versions.published, driver)];
  // A copy of a version that cannot be upgraded is on the current engine only if the student has continued it.
  const wasContinued = isOldTrace(base || published);
  return wasContinued
    ? { ...versions, base: await moveTrace(base, driver), published: await moveTrace(published, driver) }
    : { ...versions, base, published };
}

async function upgradeTrace(text: string, driver: Driver): Promise<string> {
  if (!isOldTrace(text)) return text;
  const { run, digests } = readCourseTrace(text);
  const upgraded = await driver.drive((await loadOldRuns()).upgradeRun(run));
  return upgraded === null ? text : writeTrace(upgraded, digests);
}

async function moveTrace(text: string, driver: Driver): Promise<string> {
  if (!isOldTrace(text)) return text;
  const { file } = await driver.drive((await loadOldRuns()).moveRun(readCourseTrace(text).run));
  return writeTrace(file.run, file.digests);
}
