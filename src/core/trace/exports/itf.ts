// Exports a run in the Informal Trace Format for TLA+ tools, with one state per change of a variable. The protocol's `ItfModel` defines the
// variables.
import { protocolPresentationOf } from '../../../protocols/presentation.ts';
import { makeAnyWorld, type AnyEventRecord, type AnyProtocol, type AnyWorld, type RunHeader } from '../../sim/index.ts';
import { isRunning, itfNode, itfSet, type ItfModel } from './itf-values.ts';
import type { ExecutedEvent, ExportWriter } from './replay-events.ts';

/** Each state contains every node's log, so size grows quadratically. The export stops at the state or character limit. */
const MAX_STATES = 2_000;
const MAX_CHARACTERS = 8_000_000;
const ADR = 'https://apalache-mc.org/docs/adr/015adr-trace.html';

/** Writes an ITF trace as one JSON object, with one state per line. */
export class ItfTraceWriter implements ExportWriter<ExecutedEvent<AnyProtocol>> {
  private readonly header: RunHeader;
  private readonly model: ItfModel<AnyProtocol>;
  private readonly types: Readonly<Record<string, string>>;
  /** The encoded variables of the last state written. */
  private lastVariables: string | null = null;
  private states = 0;
  private characters = 0;
  private full = false;

  constructor(header: RunHeader) {
    this.header = header;
    this.model = protocolPresentationOf(header.config).makeItfModel();
    this.types = { ...this.model.types, up: 'Set(Str)' };
  }

  begin(): readonly string[] {
    const initial = this.writeState(this.encodeVariables(makeAnyWorld(this.header), null), { index: 0 });
    return [`{"vars":${JSON.stringify(Object.keys(this.types))},`, '"states":[', ...initial];
  }

  take({ record, getDescription, world }: ExecutedEvent<AnyProtocol>): readonly string[] {
    const variables = this.encodeVariables(world, record);
    if (variables === this.lastVariables) return [];
    return this.writeState(variables, { index: this.states, event: record.number, at: record.at, says: getDescription().text });
  }

  end(): readonly string[] {
    const description = this.full
      ? `The first ${this.states} states of a run of Synod; a trace has at most ${MAX_STATES} states and ${MAX_CHARACTERS} characters.`
      : 'A run of Synod, a state wherever a variable changes.';
    const meta = { format: 'ITF', 'format-description': ADR, varTypes: this.types, description, source: 'Synod', complete: !this.full };
    return ['],', `"#meta":${JSON.stringify(meta)}}`];
  }

  isFull(): boolean {
    return this.full;
  }

  private writeState(variables: string, meta: object): readonly string[] {
    const text = `${this.lastVariables === null ? '' : ','}{"#meta":${JSON.stringify(meta)},${variables}}`;
    if (this.states >= MAX_STATES || this.characters + text.length > MAX_CHARACTERS) {
      this.full = true;
      return [];
    }
    this.lastVariables = variables;
    this.states++;
    this.characters += text.length;
    return [text];
  }

  private encodeVariables(world: AnyWorld, record: AnyEventRecord | null): string {
    const messages = world.flights().flatMap((f) => (f.from === f.to ? [] : (this.model.encodeMessage(f) ?? [])));
    const values: Readonly<Record<string, string>> = {
      ...this.model.variables(world, record),
      messages: itfSet(messages.sort()),
      up: itfSet(world.nodes.filter(isRunning).map((n) => itfNode(n.id))),
    };
    return Object.keys(this.types)
      .map((name) => `"${name}":${values[name]!}`)
      .join();
  }
}
