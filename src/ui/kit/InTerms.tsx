// A fixed text in the words of the protocol that the run shown has.
import { termsOf, type Terms } from '../../core/sim/terms.ts';
import { useRunState } from '../state/run-state.ts';

export const useTerms = (): Terms => useRunState((s) => termsOf(s.frame?.config));

export const InTerms = ({ children }: { readonly children: string }): string => useTerms()(children);

/** Outside of rendering. */
export const termsNow = (): Terms => termsOf(useRunState.getState().frame?.config);
