// The footer of the table editor while another dialog waits for its table.
import type { LogTable } from '../../../core/table/log-table.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import type { TableRequest } from '../state/table-request.ts';

interface RequestActionsProps {
  readonly request: TableRequest;
  readonly table: LogTable | null;
  readonly hasMessages: boolean;
  readonly hasUnreadText: boolean;
}

export function RequestActions({ request, table, hasMessages, hasUnreadText }: RequestActionsProps) {
  const problem = hasMessages ? 'These are rows of messages; expected a table of logs.' : table && request.findProblem(table);
  const nextStep = hasUnreadText ? 'Choose “Replace the table” to read the text.' : table === null ? 'Complete the table first.' : null;
  return (
    <>
      <Status className="kit-sentence log-table-request-problem" data-tone={problem === null ? undefined : 'bad'}>
        {problem ?? nextStep ?? ''}
      </Status>
      <Button onClick={() => request.onFinish(null)}>Cancel</Button>
      <Button variant="primary" disabled={problem !== null || nextStep !== null} onClick={() => request.onFinish(table)}>
        {request.submitLabel}
      </Button>
    </>
  );
}
