// The background jobs of the table editor. The solvers run here, so that a hard table cannot freeze the page.
import { withNotation, type EventNumber, type Notation } from '../../../base/index.ts';
import { drawLogTableFigure } from '../../../core/print/grid-figure.ts';
import { toTikz } from '../../../core/print/to-tikz.ts';
import type { LogTable } from '../../../core/table/log-table.ts';
import { runToTable } from '../../../core/scenario/run-table.ts';
import { toSvg } from '../../../core/view/drawing/to-svg.ts';
import { demonstrateClaim, type TableClaim } from '../../../core/table/table-solver.ts';
import { UserFacingError, unwrapOrReject } from '../../../runtime/host/rejected-error.ts';
import type { JobContext } from '../../../runtime/jobs/job.ts';
import { openTraceOrScenario } from '../../../runtime/traces/open-source.ts';
import { answerSubject, type TableSubject } from '../model/answer-subject.ts';
import type { MessageAnswer } from '../../diagrams/model/index.ts';

interface SolveTableRequest {
  readonly subject: TableSubject;
  /** The notation in which the answers will be displayed. */
  readonly notation: Notation;
}

export const solveTable = ({ subject, notation }: SolveTableRequest): readonly MessageAnswer[] =>
  withNotation(notation, () => answerSubject(subject));

/** Returns a scenario that shows the claim happening. */
export function demonstrateTableClaim({ table, claim }: { readonly table: LogTable; readonly claim: TableClaim }): string {
  const scenario = demonstrateClaim(table, claim);
  if (scenario === null) throw new UserFacingError('The solver found no run that shows this answer.');
  return scenario;
}

/** Returns the table of logs at an event of the trace's current branch. */
export async function readRunTable(
  { trace, event }: { readonly trace: string; readonly event: EventNumber },
  context: JobContext,
): Promise<LogTable> {
  const { course } = openTraceOrScenario({ name: 'The run', text: trace });
  return unwrapOrReject(await context.drive(runToTable({ ...course, events: event })));
}

export type TableFigureFormat = 'svg' | 'pdf' | 'tex';

export async function exportTableFigure({
  table,
  format,
  notation,
}: {
  readonly table: LogTable;
  readonly format: TableFigureFormat;
  readonly notation: Notation;
}): Promise<Blob> {
  const image = withNotation(notation, () => drawLogTableFigure(table));
  if (format === 'svg') return new Blob([toSvg(image)], { type: 'image/svg+xml' });
  if (format === 'tex') return new Blob([toTikz(image)], { type: 'application/x-tex' });
  return (await import('../../../runtime/pdf/browser-pdf.ts')).createImagesPdf(image.title, [image]);
}
