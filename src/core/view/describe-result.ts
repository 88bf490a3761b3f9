import { formatOperation, type Operation, type OperationResult } from '../../protocols/common/entry.ts';
import { describeOperationResult } from '../sim/messages/client.ts';

/** Describes an operation's result for the user, such as `x=4: done, version 3`. */
export function describeKvResultForUser(o: Operation, r: OperationResult): string {
  switch (o.op) {
    case 'get':
      return r.value === undefined ? `${o.key} is absent` : `${o.key} is ${r.value}, version ${r.version}`;
    case 'delete':
      return r.ok === true ? `${o.key} is deleted` : `${o.key} was absent already`;
    case 'put':
    case 'cas':
      return `${formatOperation(o)}: ${describeOperationResult(r)}`;
  }
}
