// Takes the place of a tool that cannot work on a read-only old run.
import { Button } from '../kit/Button.tsx';
import { CONTINUE_OLD_RUN, OLD_RUN_EXPLANATION, OLD_RUN_TITLE } from '../state/runs/old-run.ts';

export function OldRunPrompt() {
  return (
    <div className="kit-stack">
      <p className="kit-sentence">{`${OLD_RUN_TITLE}. ${OLD_RUN_EXPLANATION}`}</p>
      <div className="kit-row">
        <Button variant="primary" onClick={CONTINUE_OLD_RUN.run}>
          {CONTINUE_OLD_RUN.label}
        </Button>
      </div>
    </div>
  );
}
