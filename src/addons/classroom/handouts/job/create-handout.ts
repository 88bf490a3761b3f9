// The job that creates a handout's file from lessons.
import { toLatex } from '../../../../core/print/to-latex.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { loadCodeForText } from '../../../../runtime/engines/load-old-runs.ts';
import { UserFacingError } from '../../../../runtime/host/rejected-error.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';
import type { Lesson } from '../../lessons/model/lesson.ts';
import { lessonRunScenarios } from '../../lessons/model/stop-scenario.ts';
import type { HandoutId } from '../model/handout-ids.ts';
import { HANDOUT_FORMATS } from '../model/handouts.ts';
import { buildWorksheetDocument } from '../model/worksheet-document.ts';

export interface HandoutOptions {
  readonly handoutId: HandoutId;
  /** These three options apply only to a worksheet. */
  readonly format: 'pdf' | 'html' | 'latex';
  readonly paper: 'a4' | 'letter';
  readonly onePerPage: boolean;
}

export interface HandoutRequest extends HandoutOptions {
  readonly lessons: readonly Lesson[];
  /** A user's lesson may not reach all of its steps, so it is run once beforehand. */
  readonly isUserLesson: boolean;
}

export type HandoutProgress = { readonly stage: 'lessons'; readonly completedSteps: number } | { readonly stage: 'pdf' };

export interface HandoutFile {
  readonly content: Blob;
  readonly extension: string;
}

export async function createHandout(request: HandoutRequest, context: JobContext<HandoutProgress>): Promise<HandoutFile> {
  const { lessons, handoutId, format, paper, onePerPage } = request;
  const scenarios = lessons.flatMap(lessonRunScenarios);
  await loadCodeForText(scenarios);
  if (request.isUserLesson && scenarios.some((scenario) => !loadAndSetUpScenario(scenario).ok))
    throw new UserFacingError('The lesson does not reach all of its steps. Open it in the lesson editor to see the error.');
  let completedSteps = 0;
  const countStep = (): void => {
    completedSteps++;
    context.report(() => ({ stage: 'lessons', completedSteps }));
  };
  if (handoutId !== 'worksheet' || format === 'html') {
    const { make, mimeType, extension } = HANDOUT_FORMATS.find(({ id }) => id === handoutId)!;
    const chunks: string[] = [];
    await context.drive(make(lessons, { onePerPage }), (chunk) => {
      chunks.push(chunk);
      countStep();
    });
    return { content: new Blob(chunks, { type: `${mimeType};charset=utf-8` }), extension };
  }
  const document = { ...(await context.drive(buildWorksheetDocument(lessons, { onePerPage }), countStep)), paper };
  if (format === 'latex') return { content: new Blob([toLatex(document)], { type: 'application/x-tex' }), extension: 'tex' };
  context.emit({ stage: 'pdf' });
  const { createDocumentPdf } = await import('../../../../runtime/pdf/browser-pdf.ts');
  return { content: await createDocumentPdf(document), extension: 'pdf' };
}
