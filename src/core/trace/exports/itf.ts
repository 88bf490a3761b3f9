// Exports a run in the Informal Trace Format for TLA+ tools, with one state per change of a variable. The protocol's `ItfModel` defines the
// variables.
import { protocolPresentationOf } from '../protocol-presentation.ts';
import { makeAnyWorld, type AnyEventRecord, type AnyProtocol, type AnyWorld, type RunHeader } from '../../sim/index.ts';
import { isRunning, itfNode, itfSet } from './itf-values.ts';
import type { ExecutedEvent, ExportWriter } from './replay-events.ts';

/** Each state contains every node's log, so size grows quadratically. The export stops at the state or character limit. */
const MAX_STATES = 2_000;
const MAX_CHARACTERS = 8_000_000;
const ADR = 'https://apalache-mc.org/docs/adr/015adr-trace.html';

/** Writes an ITF trace as one JSON object, with one state per line. */
export function makeItfWriter(header: RunHeader): ExportWriter<ExecutedEvent<AnyProtocol>> {
  const model = protocolPresentationOf(header.config).makeItfModel();
  const types = { ...model.types, up: 'Set(Str)' };
  /** The encoded variables of the last state written. */
  let lastVariables: string | null = null;
  let states = 0;
  let characters = 0;
  let isFull = false;

  function writeState(variables: string, meta: object): readonly string[] {
    const text = `${lastVariables === null ? '' : ','}{"#meta":${JSON.stringify({ index: states, ...meta })},${variables}}`;
    isFull ||= states >= MAX_STATES || characters + text.length > MAX_CHARACTERS;
    if (isFull) return [];
    lastVariables = variables;
    states++;
    characters += text.length;
    return [text];
  }

  function encodeVariables(world: AnyWorld, record: AnyEventRecord | null): string {
    const messages = world.flights().flatMap((f) => (f.from === f.to ? [] : (model.encodeMessage(f) ?? [])));
    const values: Readonly<Record<string, string>> = {
      ...model.variables(world, record),
      messages: itfSet(messages.sort()),
      up: itfSet(world.nodes.filter(isRunning).map((n) => itfNode(n.id))),
    };
    return Object.keys(types)
      .map((name) => `"${name}":${values[name]!}`)
      .join();
  }

  return {
    begin() {
      const initial = writeState(encodeVariables(makeAnyWorld(header), null), {});
      return [`{"vars":${JSON.stringify(Object.keys(types))},`, '"states":[', ...initial];
    },
    take({ record, getDescription, world }) {
      const variables = encodeVariables(world, record);
      return variables === lastVariables ? [] : writeState(variables, { event: record.number, at: record.at, says: getDescription().text });
    },
    end() {
      const description = isFull
        ? `The first ${states} states of a run of Synod; a trace has at most ${MAX_STATES} states and ${MAX_CHARACTERS} characters.`
        : 'A run of Synod, a state wherever a variable changes.';
      const meta = { format: 'ITF', 'format-description': ADR, varTypes: types, description, source: 'Synod', complete: !isFull };
      return ['],', `"#meta":${JSON.stringify(meta)}}`];
    },
    isFull: () => isFull,
  };
}
