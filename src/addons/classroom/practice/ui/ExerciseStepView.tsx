// One exercise step: the node's state, the incoming event and the move being composed. Number keys select choices; Enter checks or
// continues.
import { Check, X, HardDrive } from 'lucide-react';
import { useEffect, useRef, useMemo, type KeyboardEvent } from 'react';
import { Fact, TableHead, TextList } from '../../../../ui/kit/Lists.tsx';
import type { PracticeExercise, ExerciseStep } from '../model/exercise.ts';
import { applicableQuestions, type PracticeQuestion } from '../model/decision.ts';
import { queueAnnouncement } from '../../../../ui/state/page/announcements.ts';
import { openDialog } from '../../../../ui/state/ui-state.ts';
import { AnswerList } from '../../../../ui/kit/AnswerList.tsx';
import { Button } from '../../../../ui/kit/Button.tsx';
import { isClient, formatAddress, nodeName, pluralize, phrase, type Address, type NodeId } from '../../../../base/index.ts';
import {
  checkExerciseAnswers,
  findActiveQuestion,
  isStepFinished,
  nextExerciseStep,
  selectExerciseChoice,
  usePracticeStore,
} from '../state/practice-store.ts';
import { describeOtherAllowedAnswers, explainAnswer } from '../model/explanations.ts';
import { describeMessageFields, describeNodeKnowledge, type NodeKnowledge, type NodeFacts } from '../model/node-knowledge.ts';
import { RuleDetails } from './RuleDetails.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';

function describeSender(sender: Address, self: NodeId): string {
  if (sender === self) return 'from itself, after fsync';
  return isClient(sender) ? 'from a client' : `from ${formatAddress(sender)}`;
}

/** Shows the message or timeout that the node must handle, and the node's events since the previous step. */
function IncomingEvent({ step }: { readonly step: ExerciseStep }) {
  const { input, node } = step.situation;
  return (
    <>
      {step.eventsSince.length > 0 && (
        <details className="kit-note practice-since">
          <summary>
            Since your last move: {pluralize(step.eventsSince.length, 'event')} at {nodeName(node.id)}
          </summary>
          <TextList as="ol" items={step.eventsSince} />
        </details>
      )}
      <section className="practice-message" aria-label="Incoming event">
        {input.kind === 'message' ? (
          <>
            <h3 id="practice-event-title">
              {input.message.type} <span>{describeSender(input.from, node.id)}</span>
            </h3>
            <NodeFactList facts={describeMessageFields(input.message)} />
          </>
        ) : (
          <h3 id="practice-event-title">
            Election timeout <span>no message from a leader</span>
          </h3>
        )}
      </section>
    </>
  );
}

function QuestionField({ step, question }: { readonly step: ExerciseStep; readonly question: PracticeQuestion }) {
  const { answers: given, stage, mistake } = usePracticeStore();
  const chosen = given[question.id] ?? [];
  const isLocked = isStepFinished(stage);
  const hasNumberKeys = !isLocked && question === findActiveQuestion(step.questions, given);
  const choices = question.choices.map(({ id, text }) => ({ content: text, isChosen: chosen.includes(id) }));
  const choose = (index: number, isByKey: boolean): void => {
    const { id, text } = question.choices[index]!;
    selectExerciseChoice(question, id);
    if (!isByKey) return;
    // The buttons do not have focus, so announce the selection and the next question to screen readers.
    const { answers } = usePracticeStore.getState();
    const next = findActiveQuestion(step.questions, answers);
    const state = answers[question.id]?.includes(id) === true ? '' : ', deselected';
    queueAnnouncement('selection', `${text}${state}. ${next === undefined || next === question ? '' : next.prompt}`);
  };
  return (
    <fieldset className="practice-question" data-wrong={mistake?.questionId === question.id || undefined}>
      <legend>
        {question.prompt}
        {question.multiple === true && <span className="practice-many"> Select all that apply.</span>}
      </legend>
      <AnswerList answers={choices} labels={hasNumberKeys ? 'digits' : 'none'} isLocked={isLocked} onChoose={choose} />
    </fieldset>
  );
}

/** Feedback on the student's answers: the reason for the first wrong answer, or the reasons for all correct answers. */
function MoveFeedback({ step }: { readonly step: ExerciseStep }) {
  const { stage, mistake, answers } = usePracticeStore();
  const statusRef = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (stage !== 'choosing') statusRef.current?.scrollIntoView({ block: 'nearest' });
  }, [stage]);
  return (
    <Status as="div" ref={statusRef} className="practice-verdict" data-stage={stage}>
      {stage === 'wrong' && mistake !== null && (
        <>
          <p>
            <X className="kit-icon" aria-hidden /> <b>Not correct.</b> {explainAnswer(step, mistake.questionId, answers)}
          </p>
          <RuleDetails code={mistake.rule} />
        </>
      )}
      {stage === 'right' && (
        <p>
          <Check className="kit-icon" aria-hidden /> <b>Correct.</b> {describeOtherAllowedAnswers(step, answers).join(' ')}
        </p>
      )}
      {isStepFinished(stage) && (
        <ul className="kit-stack-tight practice-reasons">
          {applicableQuestions(step.questions, answers).map(({ id }) => (
            <li key={id}>{explainAnswer(step, id, answers)}</li>
          ))}
        </ul>
      )}
    </Status>
  );
}

export function ExerciseStepView({ exercise, step }: { readonly exercise: PracticeExercise; readonly step: ExerciseStep }) {
  const { answers, at } = usePracticeStore();
  const view = useRef<HTMLDivElement>(null);
  // Take focus on mount so that the keyboard shortcuts work immediately.
  useEffect(() => view.current?.focus({ preventScroll: true }), []);
  return (
    <div ref={view} className="practice" tabIndex={-1} role="group" aria-labelledby="practice-event-title" onKeyDown={handleEnter}>
      <div className="kit-row-wrap kit-note practice-where">
        <p>
          {exercise.level.title} ({exercise.level.difficulty.toLowerCase()}) · exercise {exercise.seed} · move {at + 1} of{' '}
          {exercise.steps.length}
        </p>
        <Button variant="quiet" size="sm" onClick={() => openDialog('practice')}>
          Change level
        </Button>
      </div>
      <div className="practice-event">
        <IncomingEvent step={step} />
      </div>
      <NodeKnowledgeView step={step} />
      <div className="practice-move">
        {applicableQuestions(step.questions, answers).map((question) => (
          <QuestionField key={question.id} step={step} question={question} />
        ))}
        <MoveFeedback step={step} />
      </div>
    </div>
  );
}

/** Enter checks the move and then continues, unless it selects the focused choice or activates another control. */
function handleEnter(event: KeyboardEvent): void {
  const target = event.target as HTMLElement;
  if (event.key !== 'Enter' || event.altKey || event.ctrlKey || event.metaKey) return;
  if (target.matches('a, summary, button:not([aria-pressed])')) return;
  const finished = isStepFinished(usePracticeStore.getState().stage);
  if (!finished && target.ariaPressed === 'false') return;
  event.preventDefault();
  if (finished) nextExerciseStep();
  else checkExerciseAnswers();
}

/** Shows the node's local state and log, and nothing that only other nodes know. */
function NodeKnowledgeView({ step: { situation, questions } }: { readonly step: ExerciseStep }) {
  const known = useMemo(() => describeNodeKnowledge(situation, questions), [situation, questions]);
  const { id } = situation.node;
  return (
    <section className="practice-known" aria-label={`What ${nodeName(id)} knows`}>
      <h3>What {nodeName(id)} knows</h3>
      <NodeFactList facts={known.facts} />
      {known.slots.length === 0 ? <p>The log is empty.</p> : <Log slots={known.slots} />}
      {known.promises !== undefined && <Promises promises={known.promises} />}
    </section>
  );
}

const NodeFactList = ({ facts }: { readonly facts: NodeFacts }) => (
  <dl className="practice-facts">
    {facts.map(([name, value]) => (
      <Fact key={name} name={name} value={value} />
    ))}
  </dl>
);

function Log({ slots }: Pick<NodeKnowledge, 'slots'>) {
  const leads = slots.some((s) => s.votes !== null);
  return (
    <table className="kit-table kit-table-ruled practice-log">
      <TableHead columns={['Slot', phrase('Vote'), leads && `${phrase('Votes:counted')} counted`, 'Known to be chosen']} />
      <tbody>
        {slots.map((s) => (
          <tr key={s.slot}>
            <th scope="row">{s.slot}</th>
            <td>
              {s.entry === '' ? (
                '–'
              ) : (
                <>
                  <b>{s.entry}</b> in {s.ballot}
                  {!s.synced && (
                    <span className="practice-unsynced">
                      <HardDrive className="kit-icon" aria-hidden /> not on disk yet
                    </span>
                  )}
                </>
              )}
            </td>
            {leads && <td>{s.votes === null ? '' : s.votes.length === 0 ? 'none yet' : s.votes.join(', ')}</td>}
            <td>{s.chosen === '' ? 'no' : `${s.chosen}${s.applied ? ', applied' : ''}`}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Promises({ promises }: { readonly promises: NonNullable<NodeKnowledge['promises']> }) {
  if (promises.length === 0) return <p>No promises received for this {phrase('ballot')} yet.</p>;
  return (
    <>
      <h4>Promises received</h4>
      <ul className="practice-promises">
        {promises.map((p) => (
          <li key={p.from}>
            <b>{p.from}</b> {p.votes === '' ? `reports no ${phrase('vote')}` : `reports ${p.votes}`}
            {p.chosenUpTo > 0 && `; knows that all slots up to ${p.chosenUpTo} are chosen`}
          </li>
        ))}
      </ul>
    </>
  );
}
