// The vocabulary of the open run's protocol.
import type { ProtocolUiStrings } from '../../core/sim/protocol-texts.ts';
import { protocolUiTextsOf } from '../../core/sim/protocol-catalog.ts';
import { useRunState } from './run-state.ts';

export const useProtocolTexts = (): ProtocolUiStrings => useRunState((s) => protocolUiTextsOf(s.frame?.config));

/** Like `useProtocolTexts`, for use outside React components. */
export const currentProtocolTexts = (): ProtocolUiStrings => protocolUiTextsOf(useRunState.getState().frame?.config);
