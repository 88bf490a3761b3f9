// Calls of rule code as text. Arguments are written as JavaScript, exactly as the code sees them.
import { CODE_NOOP, type CodeAcceptor, type RuleCall, type RuleFailure, type RuleInput } from '../../consensus/rule-code.ts';
import type { RuleFinding } from './check-rules.ts';
import { RULE_PROPERTIES } from './properties.ts';

function formatValue(value: unknown): string {
  if (typeof value === 'string') return value === CODE_NOOP ? 'NOOP' : `'${value}'`;
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${formatValue(field)}`);
  return `{ ${fields.join(', ')} }`;
}

/** For example, `isDuplicate(1, 2)`. */
export const formatCall = ({ name, args }: RuleInput): string => `${name}(${args.map(formatValue).join(', ')})`;

const formatAcceptor = ({ promised, vote }: CodeAcceptor): string => `node.promised = ${promised} and node.vote = ${formatValue(vote)}`;

function formatReply({ result }: RuleCall<'onPrepare' | 'onAccept'>, mentionsSync: boolean): string {
  if (result.reply === null) return 'sent no reply';
  if (result.reply === 'reject') return 'called reject()';
  const reply = result.reply === 'promise' ? `promise(${formatValue(result.reported)})` : 'accepted()';
  if (!mentionsSync) return `called ${reply}`;
  return `called ${reply} ${result.waitsForSync ? 'after fsync()' : 'with no fsync() between the last change and the reply'}`;
}

/** Completes a sentence whose subject is the call, for example "returned false". */
export function formatResult(call: RuleCall, { mentionsSync = true } = {}): string {
  if (call.name === 'onPrepare') return `${formatReply(call, mentionsSync)}, and left node.promised = ${call.result.promised}`;
  if (call.name === 'onAccept') return `${formatReply(call, mentionsSync)}, and left ${formatAcceptor(call.result)}`;
  if (call.name === 'restore') return `left ${formatAcceptor(call.result)}`;
  return `returned ${formatValue(call.result)}`;
}

/** The property and the calls that violate it, one sentence on each line. */
export function formatFinding({ property, call, otherCall }: RuleFinding): string {
  const lines = [RULE_PROPERTIES[property].description, `${formatCall(call)} ${formatResult(call)}.`];
  if (otherCall !== undefined) lines.push(`Other nodes also form a quorum: ${formatCall(otherCall)} ${formatResult(otherCall)}.`);
  return lines.join('\n');
}

export function formatFailure({ message, line, input }: RuleFailure): string {
  const located = line === null ? message : `Line ${line}: ${message}`;
  return input === null ? located : `${located}\nThe call was ${formatCall(input)}.`;
}
