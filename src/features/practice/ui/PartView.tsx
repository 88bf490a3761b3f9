// One decision within an exercise move, with its choices.
import type { Part } from '../model/decision.ts';
import { choose } from './practising.ts';

interface PartProps {
  readonly part: Part;
  readonly chosen: readonly string[];
  /** Whether the number keys select this part's choices. */
  readonly inTurn: boolean;
  readonly over: boolean;
  readonly wrong: boolean;
}

export function PartView({ part, chosen, inTurn, over, wrong }: PartProps) {
  return (
    <fieldset className="practice-part" data-wrong={wrong || undefined}>
      <legend>
        {part.ask}
        {part.many === true && <span className="practice-many"> Choose all that fit.</span>}
      </legend>
      <div className="practice-choices">
        {part.choices.map((choice, i) => (
          <button
            key={choice.id}
            type="button"
            className="practice-choice"
            aria-pressed={chosen.includes(choice.id)}
            aria-disabled={over}
            onClick={() => choose(part, choice.id)}
          >
            {inTurn && i < 9 && (
              <kbd className="practice-key" aria-hidden>
                {i + 1}
              </kbd>
            )}
            {choice.text}
          </button>
        ))}
      </div>
    </fieldset>
  );
}
