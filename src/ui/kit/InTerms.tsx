// Translates fixed text into the terminology of the open run's protocol.
import { termsOf, type Terms } from '../../core/sim/terms.ts';
import { useRunState } from '../state/run-state.ts';

export const useTerms = (): Terms => useRunState((s) => termsOf(s.frame?.config));

export const InTerms = ({ children }: { readonly children: string }): string => useTerms()(children);

/** Non-hook version of `useProtocolTerms`, for use outside rendering. */
export const termsNow = (): Terms => termsOf(useRunState.getState().frame?.config);
