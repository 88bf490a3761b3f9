import type { ProtocolTexts } from '../../core/narration/protocol-texts.ts';
import { protocolTextsOf } from '../../protocols/catalog.ts';
import { useRunState } from './run-state.ts';

export const useProtocolTexts = (): ProtocolTexts => useRunState((s) => protocolTextsOf(s.frame?.config));

/** Like `useProtocolTexts`, for use outside React components. */
export const currentProtocolTexts = (): ProtocolTexts => protocolTextsOf(useRunState.getState().frame?.config);
