import type { ProtocolTexts } from '../../core/narration/protocol-texts.ts';
import { textsOf } from '../../protocols/catalog.ts';
import { useRunState } from './run-state.ts';

export const useProtocolTexts = (): ProtocolTexts => useRunState((s) => textsOf(s.frame?.config));

/** For use outside rendering. */
export const currentProtocolTexts = (): ProtocolTexts => textsOf(useRunState.getState().frame?.config);
