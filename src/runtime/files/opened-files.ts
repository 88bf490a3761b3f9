/** Ends the error for any file or text that Synod does not recognize. */
export const OPENED_FILES_MESSAGE =
  'Synod opens saved runs and their links, lectures, scenarios, assignments, lessons, tables of logs, sequence diagrams, ShiViz logs and backups.';
