// Opens runs from a table, and exports the table.
import { capitalize, errorMessageOf, type Notation } from '../../../base/index.ts';
import { type LogTable, tableToScenario, withSlotShiftLine } from '../../../core/table/log-table.ts';
import type { TableFinding } from '../../../core/table/table-solver.ts';
import { MESSAGE_RUN_TITLE } from '../../diagrams/model/index.ts';
import { withNotationLine } from '../../../core/table/table-notation.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { closeDrawerOnPhone } from '../../../ui/kit/layout-mode.ts';
import { downloadFile, downloadText } from '../../../ui/state/sharing/download.ts';
import { openAndPlayScenario, openScenarioAtTime, type OpenRunResult } from '../../../ui/state/runs/open-run.ts';
import type { TableFigureFormat } from '../job/table-jobs.ts';
import { showTableMessage } from './table-editor.ts';

const RUN_TITLE = 'Logs from a table';
const FILE_NAME = 'table-of-logs';

export const tableScenarioText = (table: LogTable): string =>
  [
    `title ${RUN_TITLE}`,
    'about The run starts with the table on the disks, and without a leader.',
    'try Start an election on a node, and see which entries the new leader keeps.',
    withSlotShiftLine(table, tableToScenario(table)),
    '',
  ].join('\n');

// A run that opens closes the dialog.
function finishOpening(result: OpenRunResult): void {
  if (result.ok) closeDrawerOnPhone();
  // The error's line number refers to the generated scenario, which the user does not see.
  else showTableMessage(capitalize(result.error.replace(/^Line \d+: /, '')), true);
}

export const startRunFromTable = async (table: LogTable, notation: Notation): Promise<void> =>
  finishOpening(await openAndPlayScenario(RUN_TITLE, withNotationLine(tableScenarioText(table), notation), { isRequested: true }));

/** `table` is null for rows of messages, whose findings include their scenarios. */
export async function playFinding(table: LogTable | null, finding: TableFinding, notation: Notation): Promise<void> {
  try {
    const scenario = finding.scenario ?? (await runJob('demonstrateTableClaim', { table: table!, claim: finding.claim }));
    const title = table === null ? MESSAGE_RUN_TITLE : `${finding.outcome}: ${finding.subject}`;
    finishOpening(await openScenarioAtTime(title, withNotationLine(scenario, notation), 0));
  } catch (error) {
    showTableMessage(errorMessageOf(error), true);
  }
}

export async function saveTableFigure(table: LogTable, format: TableFigureFormat, notation: Notation): Promise<void> {
  try {
    downloadFile(`${FILE_NAME}.${format}`, await runJob('exportTableFigure', { table, format, notation }));
  } catch (error) {
    showTableMessage(errorMessageOf(error), true);
  }
}

export const saveMarkdown = (text: string): void => downloadText(`${FILE_NAME}.md`, text, 'text/markdown');

export const saveScenario = (text: string, notation: Notation): void =>
  downloadText(`${FILE_NAME}.txt`, withNotationLine(text, notation), 'text/plain');
