/** Ends the error for any file or text that Synod does not recognize. */
export const OPENED_FILES_MESSAGE =
  'Synod opens a saved run (.synod.json) or its link, a scenario, an assignment, a lesson, a table of logs (text, CSV or .xlsx), a sequence diagram, a log with vector clocks, or a backup.';
