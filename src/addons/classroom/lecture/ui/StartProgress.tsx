// Shown from the start of a presentation until its first step is ready, which takes seconds for a long lesson.
import { Button } from '../../../../ui/kit/Button.tsx';
import { endLecture } from '../state/lecture.ts';

export function StartProgress() {
  return (
    <div className="lecture-start-progress">
      <p>Preparing the first step</p>
      <progress aria-label="Preparing the first step" />
      <Button size="sm" onClick={endLecture}>
        Cancel
      </Button>
    </div>
  );
}
