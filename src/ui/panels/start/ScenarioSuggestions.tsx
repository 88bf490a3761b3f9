// The `try` lines of the run's scenario. One is shown at a time, so that the caption keeps its room.
import { useState } from 'react';
import { ChevronRight, Lightbulb } from 'lucide-react';
import { Button } from '../../kit/Button.tsx';
import { FittedText } from '../../kit/FittedText.tsx';
import { Status } from '../../kit/Status.tsx';
import './scenario-suggestions.css';

export function ScenarioSuggestions({ suggestions }: { readonly suggestions: readonly string[] }) {
  const [presses, setPresses] = useState(0);
  const index = presses % suggestions.length;
  return (
    <div className="scenario-suggestions" role="group" aria-label="Things to try">
      <Lightbulb className="kit-icon" aria-hidden />
      <FittedText>
        <Status skipInitial>{suggestions[index]!}</Status>
      </FittedText>
      {suggestions.length > 1 && (
        <Button size="sm" variant="quiet" tooltip="Show another suggestion" onClick={() => setPresses(presses + 1)}>
          <span className="unseen">Suggestion </span>
          {`${index + 1}/${suggestions.length}`}
          <ChevronRight className="kit-icon" aria-hidden />
        </Button>
      )}
    </div>
  );
}
