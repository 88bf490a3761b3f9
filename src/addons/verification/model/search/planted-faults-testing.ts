// Plants a bug in a protocol for the rest of a test, to show that the search finds it. Of the rule switches, only one causes a stall.
import { onTestFinished, vi } from 'vitest';
import { DEFAULT_CONFIG } from '../../../../core/sim/config/config.ts';
import type { ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';
import type { AnyWorld } from '../../../../core/sim/types.ts';
import { makeAnyWorld } from '../../../../core/sim/world.ts';

type NodeInput = Parameters<AnyWorld['rules']['step']>[1];

/** The protocol's nodes get the result of `alter` instead of each input, and ignore the input if the result is null. */
export function alterNodeInputs(protocol: ProtocolName, alter: (input: NodeInput) => NodeInput | null): void {
  const { rules } = makeAnyWorld({ config: { ...DEFAULT_CONFIG, protocol } });
  const step = rules.step.bind(rules);
  const spy = vi.spyOn(rules, 'step').mockImplementation((node, input, now) => {
    const altered = alter(input);
    return altered === null ? [] : step(node, altered, now);
  });
  onTestFinished(() => spy.mockRestore());
}

const nameOf = (input: NodeInput): string =>
  input.kind === 'message' ? input.message.type : input.kind === 'timer' ? input.timer : input.kind;

/** The protocol's nodes ignore all messages and timers with these names. */
export const ignoreNodeInputs = (protocol: ProtocolName, names: readonly string[]): void =>
  alterNodeInputs(protocol, (input) => (names.includes(nameOf(input)) ? null : input));
