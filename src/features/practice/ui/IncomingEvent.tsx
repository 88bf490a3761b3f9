// Shows the message or timeout that the node must handle, and the node's events since the previous step.
import { isClient, formatAddress } from '../../../base/units.ts';
import type { ExerciseStep } from '../model/exercise.ts';
import { pluralize } from '../../../base/format.ts';
import { messageSpecOf } from '../../../core/sim/messages/table.ts';
import { NodeFactList } from './NodeKnowledgeView.tsx';

export function IncomingEvent({ step }: { readonly step: ExerciseStep }) {
  const { input, node } = step.situation;
  return (
    <>
      {step.since.length > 0 && (
        <details className="kit-note practice-since">
          <summary>
            Meanwhile: {pluralize(step.since.length, 'event')} at n{node.id}
          </summary>
          <ol>
            {step.since.map((text, i) => (
              <li key={i}>{text}</li>
            ))}
          </ol>
        </details>
      )}
      <section className="practice-message" aria-label="What comes">
        {input.kind === 'message' ? (
          <>
            <h3>
              {input.message.type} <span>{input.from === node.id ? 'its own, now synced' : `from ${formatAddress(input.from)}`}</span>
            </h3>
            <NodeFactList
              facts={messageSpecOf(input.message)
                .fields(input.message)
                .filter(([name]) => !isClient(input.from) || name !== 'Session')}
            />
          </>
        ) : (
          <h3 id="practice-comes">
            Time-out <span>no leader was heard</span>
          </h3>
        )}
      </section>
    </>
  );
}
