// The answers about a table, and the summary of how its text was read.
import { useState } from 'react';
import { Play } from 'lucide-react';
import { capitalize, pluralize, type Notation } from '../../../base/index.ts';
import type { TableFinding } from '../../../core/table/table-solver.ts';
import type { MessageAnswer } from '../../diagrams/model/index.ts';
import { describeReading, type TableReading } from '../model/text/table-text.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Chip } from '../../../ui/kit/Chip.tsx';
import { TranslatableText } from '../../../ui/kit/TranslatableText.tsx';

/** Lists how the table differs from the text that it was read from. */
export function ReadingSummary({ reading, notation }: { readonly reading: TableReading; readonly notation: Notation }) {
  const sentences = describeReading(reading, notation);
  if (sentences.length + reading.ignoredLines.length === 0) return null;
  return (
    <div className="log-table-reading" role="group" aria-label="How the text was read" tabIndex={0}>
      <strong>How the text was read</strong>
      {reading.ignoredLines.length > 0 && ` (${pluralize(reading.ignoredLines.length, 'ignored line')})`}
      <ul>
        {sentences.map((sentence, i) => (
          <li key={i}>{sentence}</li>
        ))}
        {reading.ignoredLines.map(({ line, text }, i) => (
          <li key={`line ${i}`}>
            Ignored line {line}: <code>{text}</code>
          </li>
        ))}
      </ul>
    </div>
  );
}

interface TableAnswersProps {
  readonly answers: readonly MessageAnswer[];
  /** True while the answers belong to an earlier version of the table. */
  readonly isStale: boolean;
  readonly onPlay: (finding: TableFinding) => Promise<void>;
}

/** The answers about a table. Each question shows its short answer, and expands to the reasons and the runs. */
export function TableAnswers({ answers, isStale, onPlay }: TableAnswersProps) {
  const [isOpening, setOpening] = useState(false);
  const play = (finding: TableFinding): void => {
    setOpening(true);
    void onPlay(finding).finally(() => setOpening(false));
  };
  const renderOffer = (finding: TableFinding, label: string, scenario: string, description = '') => (
    <div key={label} className="log-table-offer">
      <Button size="sm" icon={Play} disabled={isStale || isOpening} onClick={() => play({ ...finding, scenario })}>
        {label}
      </Button>
      <span>{description}</span>
    </div>
  );
  return (
    <div className="log-table-answers" aria-busy={isStale}>
      {answers.map(({ question, title, summary, findings }) => (
        <details
          key={title}
          open={
            question === 'possible' &&
            (findings[0]!.verdict !== 'yes' || findings[0]!.scenario === null || (findings[0]!.inferences ?? []).length > 0)
          }
        >
          <summary>
            <strong>{title}</strong>
            <span>{oneSentencePerLine(summary)}</span>
          </summary>
          <ul>
            {findings.map((finding, i) => (
              <li key={i}>
                <div>
                  <span>{finding.subject.replace(/^(slot|index|this|the|any) /, capitalize)}</span>
                  <Chip tone={toneOf(finding)}>{finding.outcome}</Chip>
                  {finding.verdict === 'yes' && finding.scenario !== null && (
                    <Button
                      size="sm"
                      variant="quiet"
                      icon={Play}
                      disabled={isStale || isOpening}
                      aria-label={`Play: ${finding.outcome}, ${finding.subject}`}
                      onClick={() => play(finding)}
                    >
                      Play
                    </Button>
                  )}
                </div>
                <p>
                  <TranslatableText text={finding.reason} />
                </p>
                {finding.correctedRun &&
                  renderOffer(finding, 'Play what really happens', finding.correctedRun.scenario, finding.correctedRun.description)}
                {finding.switchOffers?.map(({ ruleSwitch, description, scenario }, index) =>
                  // The dialog's main button plays the first offer.
                  index === 0 && finding.verdict === 'no' ? (
                    <p key={ruleSwitch}>{`“Play with the rule turned off” uses the switch ${ruleSwitch}. ${description}`}</p>
                  ) : (
                    renderOffer(finding, `Play with the switch ${ruleSwitch}`, scenario, description)
                  ),
                )}
                <SentenceList title="Inferred" sentences={finding.inferences} />
                <SentenceList title="Playback" sentences={finding.runNotes} />
                {finding.partialRun && <p>{finding.partialRun.description}</p>}
                {finding.completion && (
                  <details className="log-table-footnote">
                    <summary>{finding.completion.description}</summary>
                    <SentenceList title="Changes to the text" sentences={finding.completion.inferences} />
                    {finding.completion.scenario !== null && renderOffer(finding, 'Play with these changes', finding.completion.scenario)}
                  </details>
                )}
              </li>
            ))}
          </ul>
        </details>
      ))}
    </div>
  );
}

function SentenceList({ title, sentences = [] }: { readonly title: string; readonly sentences: readonly string[] | undefined }) {
  if (sentences.length === 0) return null;
  return (
    <>
      <div>{title}</div>
      <ul className="log-table-sentences" aria-label={title}>
        {sentences.map((sentence, i) => (
          <li key={i}>
            <TranslatableText text={sentence} />
          </li>
        ))}
      </ul>
    </>
  );
}

const oneSentencePerLine = (text: string): string => text.replaceAll('. ', '.\n');

function toneOf({ verdict, claim }: TableFinding): 'plain' | 'ok' | 'warn' | 'bad' {
  if (verdict === 'undecided') return 'warn';
  if (verdict === 'yes') return claim.kind === 'lost' ? 'bad' : 'ok';
  return claim.kind === 'possible' ? 'bad' : 'plain';
}
