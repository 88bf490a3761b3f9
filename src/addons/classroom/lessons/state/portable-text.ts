import { notationOf } from '../../../../base/index.ts';
import { useNotation } from '../../../../ui/state/page/notation.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { withEngineVersionField } from '../model/engine-field.ts';
import { withNotationLines } from '../model/notation-line.ts';

/** Returns the lesson text to save or share, with the engine version and the notation of its preview. */
export function toPortableText(text: string): string {
  // The open run's own notation does not apply to the lesson's other runs.
  const notation = { ...useNotation.getState().course, ...notationOf(useUiState.getState().notation) };
  return withNotationLines(withEngineVersionField(text), notation);
}
