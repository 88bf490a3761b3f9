// Finds and labels the recent actions that the load charts mark.
import {
  formatDuration,
  formatInteger,
  groupBy,
  nodeName,
  partitionPoint,
  perNotation,
  pluralize,
  type Micros,
} from '../../../base/index.ts';
import type { Moment } from '../../history/moment.ts';
import { describeInput, lowercaseFirst } from '../../narration/describe-input.ts';
import { changesLoad } from '../../sim/config/client-load.ts';
import { CONFIG_FIELDS } from '../../sim/config/fields.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { AnyWorld, ConfigFieldName, InputJournalEntry, SimulationInput, WorldConfig } from '../../sim/index.ts';
import type { ActionMark } from '../../view/load/load-frame.ts';
import { settingKeyOf, traitsOf } from '../../sim/input-kinds.ts';

const MAX_INPUTS = 128;
/** A dragged slider sets its value many times. Changes of one setting that are closer than this get one mark, with the last value. */
export const DRAG_MICROS = 400_000;
const LOAD_FIELDS: readonly ConfigFieldName[] = ['load', 'clients', 'openPerSecond'];

const POLICY_NAMES: Readonly<Record<WorldConfig['syncPolicy'], string>> = {
  group: 'group commit on',
  each: 'group commit off',
  early: 'reply before fsync',
  background: 'background fsync',
};

function isMarked({ input, script }: InputJournalEntry): boolean {
  const { category, subject } = traitsOf(input);
  const changesOneMessage = subject === 'client' || subject === 'message';
  // A script fires an election timer only when it is due anyway.
  const isDueTimer = input.kind === 'election-timer' && script !== undefined && script.role !== 'touch';
  return category !== 'playback' && !changesOneMessage && !isDueTimer;
}

const setsLoad = ({ input }: InputJournalEntry): boolean => input.kind === 'set' && LOAD_FIELDS.includes(input.field);

/** Finding the other settings of the load reads the whole journal, so that is done once for each entry. */
const loadWordings = perNotation(() => new WeakMap<InputJournalEntry, readonly string[]>());

function wordLoadAfter(entry: InputJournalEntry, journal: readonly InputJournalEntry[], { header }: AnyWorld): readonly string[] {
  if (!loadWordings().has(entry)) {
    const config = { ...header.config };
    for (const { event, input } of journal)
      if (event <= entry.event && input.kind === 'set') Object.assign(config, { [input.field]: input.value });
    const { load, clients, openPerSecond } = config;
    const rate = `${formatInteger(clients * openPerSecond)}/s`;
    loadWordings().set(entry, clients === 0 ? ['no load'] : load === 'open' ? [`load ${rate}`, 'load'] : [pluralize(clients, 'client')]);
  }
  return loadWordings().get(entry)!;
}

function wordInput(input: SimulationInput, { config }: AnyWorld): readonly string[] {
  const full = lowercaseFirst(describeInput(input, termsOf(config)));
  if (input.kind === 'partition') return ['partition'];
  if (input.kind === 'power-failure') return ['power failure'];
  if (input.kind === 'set-node-sync' && input.micros !== null)
    return [`${nodeName(input.node)} fsync ${formatDuration(input.micros)}`, 'fsync'];
  if (input.kind !== 'set') return [full, input.kind.replaceAll('-', ' ')];
  if (input.field === 'syncPolicy') return [POLICY_NAMES[input.value as WorldConfig['syncPolicy']]];
  if (input.field === 'syncMicros') return [`fsync ${formatDuration(Number(input.value))}`, 'fsync'];
  return [full, CONFIG_FIELDS[input.field].option ?? 'setting'];
}

/** Returns one mark for each instant after `from` at which there were inputs, oldest first. */
export function listActionMarks({ world, event }: Moment, journal: readonly InputJournalEntry[], from: Micros): ActionMark[] {
  const end = partitionPoint(journal.length, (i) => journal[i]!.event < event);
  const entries = journal.slice(Math.max(0, end - MAX_INPUTS), end).filter((entry) => entry.at > from && isMarked(entry));
  const marks = [...groupBy(entries, ({ at }) => at).values()].map((group) => {
    const load = group.findLast(setsLoad);
    // When the load slider starts the clients, it also sets the share of reads, and may start an election.
    const others = group
      .map(({ input }) => input)
      .filter((input) => load === undefined || !(changesLoad(input) || input.kind === 'election-timer'));
    const parts = [...(load ? [wordLoadAfter(load, journal, world)] : []), ...others.map((input) => wordInput(input, world))];
    const wordings = [parts.map((part) => part[0]).join(', '), parts.map((part) => part.at(-1)).join(', ')];
    const setting = parts.length > 1 ? null : load ? 'load' : settingKeyOf(others[0]!);
    return { at: group[0]!.at, wordings, setting };
  });
  return marks.flatMap(({ at, wordings, setting }, i) => {
    const next = marks[i + 1];
    const isDraggedOn = setting !== null && next?.setting === setting && next.at - at < DRAG_MICROS;
    return isDraggedOn ? [] : { at, wordings };
  });
}
