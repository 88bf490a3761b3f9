// Display specs for client messages, which all protocols share.
import { formatAddress, nodeName, pluralize } from '../../../base/index.ts';
import {
  formatCommandId,
  formatOperation,
  formatSession,
  type OperationResult,
  type ReadMode,
  type ClientMessage,
} from '../../../consensus/index.ts';
import { formatSlotProgress, type MessageTable } from './spec.ts';
import { operationValue } from './content.ts';

export const CLIENT_MESSAGES: MessageTable<ClientMessage> = {
  Request: {
    kind: 'client',
    name: (m) => `Request (${formatCommandId(m.session, m.sequence)})`,
    detail: (m) => ({ kind: 'command', value: operationValue(m.operation) }),
    line: (m) => `Request ${formatCommandId(m.session, m.sequence)} ${formatOperation(m.operation)}${modeSuffix(m.mode)}`,
    fields: (m) => [
      ['Session', formatSession(m.session)],
      ['Request', `number ${m.sequence}`],
      ['Operation', formatOperation(m.operation)],
      ...(m.operation.op === 'get' ? ([['Read', READ_MODES[m.mode]]] as const) : []),
    ],
  },
  Reply: {
    kind: 'client',
    isReply: true,
    name: (m) => `Reply (${formatCommandId(m.session, m.sequence)})`,
    detail: (m) => ({ kind: 'result', value: replyText(m.result) }),
    line: (m) =>
      `Reply ${formatCommandId(m.session, m.sequence)} ${printOperationResult(m.result)}${modeSuffix(m.mode)}${m.behind === 0 ? '' : `, ${m.behind} behind`}`,
    fields: (m) => [
      ['Session', formatSession(m.session)],
      ['Request', `number ${m.sequence}`],
      ['Result', describeOperationResult(m.result)],
      ['Applied up to', formatSlotProgress(m.appliedIndex)],
      ...(m.mode === 'log'
        ? []
        : ([
            ['Read', READ_MODES[m.mode]],
            ['Behind', describeLag(m.behind)],
          ] as const)),
    ],
  },
  Redirect: {
    kind: 'client',
    isReply: true,
    name: (m) => `Redirect (${formatCommandId(m.session, m.sequence)})`,
    detail: (m) => ({ kind: 'leader', node: m.leader }),
    line: (m) => `Redirect ${formatCommandId(m.session, m.sequence)} to ${m.leader === 0 ? 'nobody' : formatAddress(m.leader)}`,
    fields: (m) => [
      ['Session', formatSession(m.session)],
      ['Request', `number ${m.sequence}`],
      ['Leader', m.leader === 0 ? 'unknown to the sender' : `${nodeName(m.leader)}, according to the sender`],
    ],
  },
};

const READ_MODES: Readonly<Record<ReadMode, string>> = {
  log: 'through the log',
  quorum: 'by the leader, after a quorum check',
  'leader-lease': 'by the leader, under its lease',
  'follower-lease': 'by a follower, under a lease',
  stale: 'immediately, possibly stale',
};

const describeLag = (slots: number): string => (slots === 0 ? 'no known lag' : pluralize(slots, 'slot'));

const modeSuffix = (mode: ReadMode): string => (mode === 'log' ? '' : ` (${mode})`);

// Version 0 means that the key is absent. A successful delete also returns version 0.
function replyText({ value, version, ok }: OperationResult): string {
  if (value !== undefined) return `got ${value}`;
  if (version === 0 && ok !== true) return 'absent';
  return ok === false ? 'refused' : 'done';
}

/** Describes a result when the operation that produced it is not known. */
export function describeOperationResult(r: OperationResult): string {
  if (r.ok === false) return r.version === 0 ? 'refused: the key is absent' : `refused: the key is at version ${r.version}`;
  if (r.value !== undefined) return `${r.value}, version ${r.version}`;
  return r.version === 0 ? 'the key is absent' : `done, version ${r.version}`;
}

/** Formats a result compactly: `v2`, `4 v2`, `no effect, v2`, `absent`. */
export function printOperationResult(r: OperationResult): string {
  const version = r.version === 0 ? 'absent' : `v${r.version}`;
  if (r.value !== undefined) return `${r.value} ${version}`;
  return r.ok === false ? `no effect, ${version}` : version;
}
