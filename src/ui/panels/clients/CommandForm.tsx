// Form for sending a put, get, delete or compare-and-set to the presumed leader or a chosen node, with a list of recent commands.
import { useState, useEffect, useRef, type ChangeEvent } from 'react';
import { Send, Check, CircleDashed, Hourglass } from 'lucide-react';
import { numberedWrite } from '../../../core/scripts/numbered-write.ts';
import { useNotation } from '../../state/page/notation.ts';
import { nodeName, ok, errorResult, USER_CLIENT_ID, notationOf, type Result, type Micros, sameJson } from '../../../base/index.ts';
import { CONFIG_FIELDS } from '../../../core/sim/config/fields.ts';
import type { ReadMode, Operation } from '../../../consensus/index.ts';
import { Button } from '../../kit/Button.tsx';
import { Segmented, Select } from '../../kit/ChoiceControls.tsx';
import { TextField } from '../../kit/Field.tsx';
import { Section } from '../../kit/Panel.tsx';
import { sendCommand } from '../../state/controls/actions.ts';
import { useLockReason } from '../../state/controls/locks.ts';
import { useRunState, type RunState } from '../../state/engine/run-state.ts';
import { isConfigOptionAvailable, fieldChoiceLabel, describeFieldChoice } from '../controls/field-values.ts';
import { engine } from '../../state/engine/engine-client.ts';
import type { ClientViewModel, Frame } from '../../../core/view/frame.ts';
import './clients.css';
import { DEFAULT_PROTOCOL } from '../../../core/sim/protocol/protocol-registry.ts';
import { describeClientReply, type ClientReply } from '../../../core/narration/client-reply.ts';
import { currentTerms } from '../../state/engine/run-mode.ts';

const OPERATIONS: readonly { readonly value: Operation['op']; readonly label: string; readonly description: string }[] = [
  { value: 'put', label: 'put', description: 'Sets the key to the value.' },
  { value: 'get', label: 'get', description: 'Reads the key, using the read mode below.' },
  { value: 'delete', label: 'delete', description: 'Removes the key.' },
  {
    value: 'cas',
    label: 'compare-and-set',
    description: 'Sets the key only if it has the expected version. Version 0 means that the key must not exist.',
  },
];

export function CommandForm() {
  const session = useRunState((s) => s.run?.session);
  const values = useNotation((s) => notationOf(s.displayed).values);
  return (
    <Section title="Send a command">
      <Form key={values} />
      <RecentCommands key={session} />
    </Section>
  );
}

const READ_MODES = CONFIG_FIELDS.readMode.type === 'choice' ? (CONFIG_FIELDS.readMode.choices as readonly ReadMode[]) : [];

/** Read mode selector (rules Q1–Q5). Leases cannot be enabled mid-run, so the help text explains how reads work without leases. */
function ReadModeSelect({ mode, onChange }: { readonly mode: ReadMode; readonly onChange: (mode: ReadMode) => void }) {
  const protocol = useRunState((s) => s.frame?.config.protocol ?? DEFAULT_PROTOCOL);
  const leader = useRunState((s) => s.frame?.config.leaseMicros ?? 0) > 0;
  const follower = useRunState((s) => s.frame?.config.followerLeaseMicros ?? 0) > 0;
  return (
    <Select
      label="Read mode"
      value={mode}
      needs="commands"
      options={READ_MODES.filter((m) => isConfigOptionAvailable(m, mode, protocol)).map((m) => ({
        value: m,
        label: fieldChoiceLabel('readMode', m),
        sentence: describeFieldChoice('readMode', m, protocol),
      }))}
      sentence={`${describeFieldChoice('readMode', mode, protocol)}${describeMissingLease(mode, leader, follower)}`}
      onChange={onChange}
    />
  );
}

function Form() {
  const [fields, setFields] = useState<CommandFields>({ ...numberedWrite(1), expect: '0' });
  const [to, setTo] = useState(0);
  const [mode, setMode] = useState<ReadMode>('log');
  const [submitted, setSubmitted] = useState(false);
  const lock = useLockReason('commands');
  const nodes = useRunState((s) => s.frame?.nodes.length ?? 0);
  const leader = useRunState((s) => s.frame?.leader?.node ?? 0);
  const target = to <= nodes ? to : 0;
  const change = (part: Partial<CommandFields>): void => setFields({ ...fields, ...part });
  const send = (): void => {
    const operation = parseCommandFields(fields);
    setSubmitted(!operation.ok);
    if (operation.ok) void sendCommand(operation.value, target === 0 ? undefined : target, fields.op === 'get' ? mode : undefined);
  };
  /** Hides the error of an empty field until the user has tried to submit. */
  const visibleError = (text: string, error: string): string => (text === '' && !submitted ? '' : error);
  const fieldProps = (name: 'key' | 'value' | 'expect', validate: (text: string) => string) => ({
    value: fields[name],
    disabled: lock !== undefined,
    title: lock,
    error: visibleError(fields[name], validate(fields[name])),
    onChange: (e: ChangeEvent<HTMLInputElement>) => change({ [name]: e.target.value }),
  });
  const hasError =
    visibleError(fields.key, validateKey(fields.key)) !== '' || (operationNeedsValue(fields.op) && !parseCommandFields(fields).ok);
  return (
    <form
      className="kit-stack-loose command"
      noValidate
      onSubmit={(e) => e.preventDefault()}
      onKeyDown={(e) => {
        if (e.key === 'Enter' && e.target instanceof HTMLInputElement) send();
      }}
    >
      <Segmented
        bare
        label="Operation"
        value={fields.op}
        options={OPERATIONS}
        needs="commands"
        sentence={OPERATIONS.find((o) => o.value === fields.op)?.description}
        onChange={(op) => {
          setSubmitted(false);
          change({ op });
        }}
      />
      <div className="kit-stack command-fields" data-op={fields.op} data-refused={hasError || undefined}>
        <TextField label="Key" data-key-target="command" {...fieldProps('key', validateKey)} />
        {operationNeedsValue(fields.op) && <TextField label="Value" {...fieldProps('value', validateValue)} />}
        {fields.op === 'cas' && <TextField label="If version" inputMode="numeric" {...fieldProps('expect', validateCasVersion)} />}
      </div>
      {fields.op === 'get' && <ReadModeSelect mode={mode} onChange={setMode} />}
      <div className="command-send">
        <Select
          bare
          label="Target node"
          value={String(target)}
          needs="commands"
          options={[
            { value: '0', label: leader === 0 ? 'to any node' : `to the leader, ${nodeName(leader)}` },
            ...Array.from({ length: nodes }, (_, i) => ({ value: String(i + 1), label: `to ${nodeName(i + 1)}` })),
          ]}
          onChange={(v) => setTo(Number(v))}
        />
        <Button variant="primary" icon={Send} needs="commands" disabled={nodes === 0} onClick={send}>
          Send
        </Button>
      </div>
      {lock !== undefined && <p className="kit-sentence">{lock}</p>}
    </form>
  );
}

const MAX_TYPED_KEY_LENGTH = 16;
const MAX_TYPED_VALUE_LENGTH = 64;
const MAX_VERSION = 1_000_000_000;

interface CommandFields {
  readonly op: Operation['op'];
  readonly key: string;
  readonly value: string;
  /** The expected version for compare-and-set. 0 means that the key must be absent. */
  readonly expect: string;
}

const operationNeedsValue = (op: Operation['op']): boolean => op === 'put' || op === 'cas';

/** Returns an error message, or '' if the key is valid. */
export const validateKey = (key: string): string => validateText(key, MAX_TYPED_KEY_LENGTH, 'a key');
export const validateValue = (value: string): string => validateText(value, MAX_TYPED_VALUE_LENGTH, 'a value');

function validateText(text: string, maxLength: number, subject: string): string {
  if (text === '') return `Enter ${subject} of 1 to ${maxLength} characters.`;
  if (text.length > maxLength) return `Enter ${subject} of at most ${maxLength} characters. This one has ${text.length}.`;
  const invalidChar = /[\s\p{C}]/u.exec(text);
  if (invalidChar !== null) return `Enter ${subject} without ${invalidChar[0].trim() === '' ? 'spaces' : 'invisible characters'}.`;
  return '';
}

export function validateCasVersion(expect: string): string {
  const n = Number(expect);
  if (/^\d+$/.test(expect.trim()) && n <= MAX_VERSION) return '';
  return 'Enter the version as a whole number. Use 0 if the key must not exist.';
}

/** Returns the operation, or the first validation error. */
export function parseCommandFields({ op, key, value, expect }: CommandFields): Result<Operation> {
  const error =
    validateKey(key) || (operationNeedsValue(op) ? validateValue(value) : '') || (op === 'cas' ? validateCasVersion(expect) : '');
  if (error !== '') return errorResult(error);
  switch (op) {
    case 'put':
      return ok({ op, key, value });
    case 'cas':
      return ok({ op, key, value, expect: Number(expect) });
    default:
      return ok({ op, key });
  }
}

/** Explains how a lease read behaves if the required lease is disabled (rules Q3, Q4). Returns '' otherwise. */
export function describeMissingLease(mode: ReadMode, leader: boolean, follower: boolean): string {
  if (mode === 'leader-lease' && !leader) return ' Leases are off, so the leader asks a quorum for every read.';
  if (mode === 'follower-lease' && !(leader && follower)) return ' Follower leases are off, so followers cannot serve this read.';
  return '';
}

const ICONS = { waiting: Hourglass, unknown: CircleDashed, answered: Check } as const;

function RecentCommands() {
  const recent = useRecent();
  const replies = useRepliesFromEvents(recent);
  if (recent.length === 0) return <p className="kit-sentence">Your commands and their replies are listed here.</p>;
  return (
    <ul className="command-recent" aria-label="Your latest commands">
      {recent.map((r) => {
        const Icon = ICONS[r.state];
        return (
          <li key={r.id} data-state={r.state}>
            <Icon className="kit-icon" aria-hidden />
            <span className="mono">{r.operation}</span>
            {r.mode !== undefined && <span className="command-mode">{fieldChoiceLabel('readMode', r.mode)}</span>}
            <span className="command-state">{describeCommandStatus({ ...r, reply: r.reply ?? replies[r.id] })}</span>
          </li>
        );
      })}
    </ul>
  );
}

/** Tracks recent commands. The list resets when another run opens or the drawer closes. */
function useRecent(): readonly RecentCommand[] {
  const update = (before: readonly RecentCommand[], { frame }: RunState) => (frame === null ? before : updateRecentCommands(before, frame));
  const [recent, setRecent] = useState(() => update([], useRunState.getState()));
  useEffect(() => useRunState.subscribe((now) => setRecent((before) => update(before, now))), []);
  return recent;
}

/** Fetches the replies that no frame has supplied from their events. Keyed by command ID. */
function useRepliesFromEvents(recent: readonly RecentCommand[]): Readonly<Record<string, ClientReply | undefined>> {
  const [replies, setReplies] = useState<Readonly<Record<string, ClientReply | undefined>>>({});
  const requested = useRef(new Set<string>());
  useEffect(() => {
    for (const { id, state, reply } of recent) {
      if (state !== 'answered' || reply !== undefined || requested.current.has(id)) continue;
      requested.current.add(id);
      const filter = { text: id, topics: ['client' as const], actor: USER_CLIENT_ID, notableOnly: true };
      engine
        .request('find-events', { filter, before: null, limit: 1 })
        .then(({ events }) => setReplies((known) => ({ ...known, [id]: events.find(({ command }) => command === id)?.reply })))
        .catch(() => requested.current.delete(id)); // A failed lookup is retried on the next frame.
    }
  }, [recent]);
  return replies;
}

export function describeCommandStatus({ state, to, attempt, reply }: RecentCommand): string {
  if (state === 'answered') return reply === undefined ? 'answered' : describeClientReply(reply, currentTerms());
  if (state === 'waiting') return attempt > 1 ? `waiting for ${nodeName(to)}` : `waiting for ${nodeName(to)}’s reply`;
  return `outcome unknown: timed out, retrying at ${nodeName(to)} (attempt ${attempt})`;
}

/**
 * A command of the user. The list accumulates them, because a frame holds only each session's last command. Commands later than the
 * playhead are dropped.
 */
export interface RecentCommand {
  /** The session and sequence number, such as `you#3`. */
  readonly id: string;
  readonly session: ClientViewModel['session'];
  readonly operation: string;
  readonly state: 'waiting' | 'unknown' | 'answered';
  readonly since: Micros;
  /** Target node of the latest attempt, while the command is unanswered. */
  readonly to: number;
  readonly attempt: number;
  readonly reply: ClientReply | undefined;
  /** Read mode, if the read does not go through the log. */
  readonly mode?: ReadMode;
}

export const MAX_RECENT_COMMANDS = 8;

/** Merges the user's commands from the current view data into `recent`, newest first. */
export function updateRecentCommands(recent: readonly RecentCommand[], frame: Pick<Frame, 'clients' | 'at'>): readonly RecentCommand[] {
  const now = frame.clients.filter((c) => c.id === USER_CLIENT_ID && c.operation !== '').map(commandOf);
  const before = recent.filter((r) => r.since < frame.at && !now.some((n) => n.id === r.id)).map((r) => settle(r, frame));
  const all = [...now, ...before].sort((a, b) => b.since - a.since).slice(0, MAX_RECENT_COMMANDS);
  return sameJson(all, recent) ? recent : all;
}

function commandOf(c: ClientViewModel): RecentCommand {
  return {
    id: `${c.name}#${c.sequence}`,
    session: c.session,
    operation: c.operation,
    state: c.state === 'idle' ? 'answered' : c.state,
    since: c.since,
    to: c.to,
    attempt: c.attempt,
    // Only the event of a stale read's reply records how old the value is.
    reply: c.mode === 'stale' ? undefined : c.reply,
    ...(c.mode === undefined || c.mode === 'log' ? {} : { mode: c.mode }),
  };
}

// Simulation updates omit only idle client sessions, so a command whose session is missing has been answered.
function settle(r: RecentCommand, frame: Pick<Frame, 'clients'>): RecentCommand {
  const session = frame.clients.find((c) => c.session === r.session);
  return r.state === 'answered' || session?.state === 'waiting' ? r : { ...r, state: 'answered' };
}
