// Translates fixed text into the terminology of the open run's protocol.
import { termTranslatorFor, type TermTranslator } from '../../core/sim/terms.ts';
import { useRunState } from '../state/run-state.ts';

export const useProtocolTerms = (): TermTranslator => useRunState((s) => termTranslatorFor(s.frame?.config));

export const ProtocolText = ({ children }: { readonly children: string }): string => useProtocolTerms()(children);

/** Non-hook version of `useProtocolTerms`, for use outside rendering. */
export const currentProtocolTerms = (): TermTranslator => termTranslatorFor(useRunState.getState().frame?.config);
