// The list of background jobs. Each job is imported in the worker when it first runs. The page gets only the types, through `JobRegistry`.

export const WORKER_JOB_LOADERS = {
  search: async () => (await import('../features/search/job/search.ts')).searchForViolation,
  breakLine: async () => (await import('../features/search/job/break-line.ts')).breakLine,
  runRuleExample: async () => (await import('../features/search/job/break-line.ts')).runRuleExample,
  checkDraft: async () => (await import('../features/rule-editor/job/check-draft.ts')).checkDraft,
  explore: async () => (await import('../features/explore/job/explore.ts')).runModelCheckerJob,
  sweep: async () => (await import('../features/sweep/job/sweep.ts')).measureSweep,
  compareProtocols: async () => (await import('../features/compare/job/compare-protocols.ts')).compareProtocols,
  gradeClass: async () => (await import('../features/homework/job/grading.ts')).gradeClass,
  makeVariant: async () => (await import('../features/homework/job/assignment-jobs.ts')).makeVariantFile,
  checkAssignment: async () => (await import('../features/homework/job/assignment-jobs.ts')).checkAssignment,
  makeLevelAssignment: async () => (await import('../features/homework/job/level-grading.ts')).makeLevelAssignment,
  judgeLevelGoals: async () => (await import('../features/homework/job/level-grading.ts')).judgeLevelGoals,
  checkVariants: async () => (await import('../features/homework/job/variant-check.ts')).checkVariants,
  exportFile: async () => (await import('../features/export/job/export.ts')).exportFile,
  replayFrame: async () => (await import('../features/export/job/export.ts')).replayFrame,
  createDocumentPdf: async () => (await import('../runtime/pdf/browser-pdf.ts')).createDocumentPdf,
  solveTable: async () => (await import('../features/log-table/job/table-jobs.ts')).solveTable,
  demonstrateTableClaim: async () => (await import('../features/log-table/job/table-jobs.ts')).demonstrateTableClaim,
  readRunTable: async () => (await import('../features/log-table/job/table-jobs.ts')).readRunTable,
  exportTableFigure: async () => (await import('../features/log-table/job/table-jobs.ts')).exportTableFigure,
  createPracticeQuestion: async () => (await import('../features/exam/job/exam-jobs.ts')).createPracticeQuestion,
  previewExam: async () => (await import('../features/exam/job/exam-jobs.ts')).previewExam,
  createExamFile: async () => (await import('../features/exam/job/exam-jobs.ts')).createExamFile,
  readExternalLog: async () => (await import('../features/import-log/job/read-log.ts')).readExternalLogJob,
  loadWhatIf: async () => (await import('../features/what-if/job/what-if.ts')).loadWhatIfScript,
  compareWhatIf: async () => (await import('../features/what-if/job/what-if.ts')).compareWhatIfRuns,
  seekWhatIf: async () => (await import('../features/what-if/job/what-if.ts')).seekWhatIfRuns,
  writeWhatIf: async () => (await import('../features/what-if/job/what-if.ts')).buildWhatIfExport,
};

/** Jobs for stored runs. The standalone page stores nothing and omits them. */
export const STORAGE_JOB_LOADERS = {
  rescueRun: async () => (await import('../features/runs/job/rescue.ts')).exportStoredRunTrace,
  exportRuns: async () => (await import('../features/runs/job/rescue.ts')).exportRunRecords,
  importRuns: async () => (await import('../features/runs/job/rescue.ts')).importRunRecords,
  findCourseCopies: async () => (await import('../features/learn/job/find-copies.ts')).findCourseCopies,
  correctRun: async () => (await import('../features/learn/job/correct-run.ts')).correctRun,
};

type AllJobs = typeof WORKER_JOB_LOADERS & typeof STORAGE_JOB_LOADERS;

declare module '../runtime/jobs/job.ts' {
  interface JobRegistry extends AllJobs {}
}
