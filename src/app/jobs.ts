// The list of background jobs. Each job is imported in the worker when it first runs. The page gets only the types, through `JobRegistry`.
import type { Job } from '../runtime/jobs/job.ts';
import { loadCodeForText } from '../runtime/engines/load-old-runs.ts';
import type { RunSource } from '../runtime/sandbox/load-sandbox.ts';

/** Wraps a job that executes runs from its input, so that it first loads the sandbox or the earlier engines that they need. */
function withRunCode<Input, Result, Progress = never>(
  job: Job<Input, Progress, Result>,
  listRuns: (input: NoInfer<Input>) => readonly RunSource[],
): Job<Input, Progress, Result> {
  return async (input, context) => {
    await loadCodeForText(listRuns(input));
    return job(input, context);
  };
}

export const WORKER_JOB_LOADERS = {
  search: async () => (await import('../addons/verification/search/job/search.ts')).searchForViolation,
  breakLine: async () => withRunCode((await import('../addons/verification/search/job/break-line.ts')).breakLine, ({ trace }) => [trace]),
  runRuleExample: async () => (await import('../addons/verification/search/job/break-line.ts')).runRuleExample,
  checkDraft: async () => (await import('../addons/build-paxos/job/check-draft.ts')).checkDraft,
  explore: async () =>
    withRunCode((await import('../addons/verification/explore/job/explore.ts')).runModelCheckerJob, ({ trace }) => [trace]),
  sweep: async () => (await import('../addons/experiments/sweep/job/sweep.ts')).measureSweep,
  measureDurability: async () => (await import('../addons/experiments/durability/job/durability.ts')).measureDurabilityTable,
  compareProtocols: async () =>
    withRunCode((await import('../addons/experiments/compare/job/compare-protocols.ts')).compareProtocols, ({ cluster }) => [cluster]),
  gradeClass: async () =>
    withRunCode((await import('../addons/classroom/homework/job/grading.ts')).gradeClass, ({ assignment, submissionFiles }) => [
      assignment ?? '',
      ...submissionFiles.map(({ text }) => text),
    ]),
  findLessonErrors: async () => (await import('../addons/classroom/lessons/job/find-errors.ts')).findLessonErrors,
  makeVariant: async () => (await import('../addons/classroom/homework/job/assignment-jobs.ts')).startVariant,
  unstartVariant: async () => {
    const { makeStudentCopy } = await import('../addons/classroom/homework/job/student-copy.ts');
    return (trace: string) => makeStudentCopy(trace);
  },
  checkAssignment: async () =>
    withRunCode((await import('../addons/classroom/homework/job/assignment-jobs.ts')).checkAssignment, (trace) => [trace]),
  chooseSubmittedBranch: async () =>
    withRunCode((await import('../addons/classroom/homework/job/best-branch.ts')).chooseSubmittedBranch, (trace) => [trace]),
  makeLevelAssignment: async () => (await import('../addons/classroom/homework/job/level-grading.ts')).makeLevelAssignment,
  judgeLevelGoals: async () => (await import('../addons/classroom/homework/job/level-grading.ts')).judgeLevelGoals,
  checkVariants: async () =>
    withRunCode((await import('../addons/classroom/homework/job/variant-check.ts')).checkVariants, ({ assignment, runs }) => [
      assignment,
      ...runs,
    ]),
  exportFile: async () =>
    withRunCode((await import('../features/export/job/export.ts')).exportFile, ({ trace, job }) =>
      job.kind === 'deck' ? job.lecture.parts : [trace],
    ),
  replayDiagram: async () => withRunCode((await import('../features/export/job/export.ts')).replayDiagram, ({ text }) => [text]),
  openSideBySide: async () =>
    withRunCode((await import('../features/side-by-side/job/side-by-side.ts')).openSideBySide, (runs) =>
      runs.map(({ run }) => run.header.config),
    ),
  showSideBySideStop: async () => (await import('../features/side-by-side/job/side-by-side.ts')).showSideBySideStop,
  createHandout: async () => (await import('../addons/classroom/handouts/job/create-handout.ts')).createHandout,
  solveTable: async () => (await import('../addons/tables/job/table-jobs.ts')).solveTable,
  demonstrateTableClaim: async () => (await import('../addons/tables/job/table-jobs.ts')).demonstrateTableClaim,
  readRunTable: async () => withRunCode((await import('../addons/tables/job/table-jobs.ts')).readRunTable, ({ trace }) => [trace]),
  exportTableFigure: async () => (await import('../addons/tables/job/table-jobs.ts')).exportTableFigure,
  createPracticeQuestion: async () => (await import('../addons/classroom/exam/job/exam-jobs.ts')).createPracticeQuestion,
  previewExam: async () => (await import('../addons/classroom/exam/job/exam-jobs.ts')).previewExam,
  createExamFile: async () => (await import('../addons/classroom/exam/job/exam-jobs.ts')).createExamFile,
  readExternalLog: async () => (await import('../addons/experiments/import-log/job/read-log.ts')).readExternalLogJob,
  loadWhatIf: async () =>
    withRunCode((await import('../addons/experiments/what-if/job/what-if.ts')).loadWhatIfActions, ({ trace }) => [trace]),
  compareWhatIf: async () => (await import('../addons/experiments/what-if/job/what-if.ts')).compareWhatIfRuns,
  compareWithRuleOn: async () =>
    withRunCode((await import('../addons/experiments/what-if/job/rule-on.ts')).compareWithRuleOn, ({ trace }) => [trace]),
  writeWhatIfScenario: async () => (await import('../addons/experiments/what-if/job/what-if.ts')).writeWhatIfScenario,
};

/** Jobs for stored runs. The standalone page stores nothing and omits them. */
export const STORAGE_JOB_LOADERS = {
  rescueRun: async () => (await import('../features/runs/job/rescue.ts')).exportStoredRunTrace,
  exportRuns: async () => (await import('../features/runs/job/rescue.ts')).exportRunRecords,
  planRestore: async () => (await import('../features/runs/job/rescue.ts')).planRunRestore,
  writeRuns: async () => (await import('../features/runs/job/rescue.ts')).writeRestoredRuns,
  repairRunList: async () => (await import('../features/runs/job/rescue.ts')).repairRunList,
  convertRuns: async () => (await import('../features/runs/job/convert-runs.ts')).convertReleasedRuns,
  listSiteRuns: async () => (await import('../addons/classroom/learn/job/site-runs.ts')).listSiteRuns,
  findUnrecordedCopies: async () =>
    withRunCode((await import('../addons/classroom/learn/job/find-unrecorded-copies.ts')).findUnrecordedCopies, ({ items }) =>
      items.map(({ text }) => text),
    ),
  matchAttempts: async () =>
    withRunCode((await import('../addons/classroom/learn/job/match-attempts.ts')).matchAttempts, ({ trace }) => [trace]),
  correctRun: async () =>
    withRunCode((await import('../addons/classroom/learn/job/match-engines.ts')).correctRunOfAnyEngine, ({ copy, base, published }) => [
      copy,
      base,
      published,
    ]),
};

type AllJobs = typeof WORKER_JOB_LOADERS & typeof STORAGE_JOB_LOADERS;

declare module '../runtime/jobs/job.ts' {
  interface JobRegistry extends AllJobs {}
}
