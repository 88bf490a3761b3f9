// The answers about a table. Each question shows its short answer, and expands to the reasons and the runs.
import { useState } from 'react';
import { Play } from 'lucide-react';
import { capitalize } from '../../../base/format.ts';
import type { LogTable } from '../../../core/table/log-table.ts';
import type { TableAnswer, TableFinding } from '../../../core/table/table-answers.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Chip } from '../../../ui/kit/Chip.tsx';
import { TranslatableText } from '../../../ui/kit/TranslatableText.tsx';
import { playFinding } from '../state/table-actions.ts';

interface TableAnswersProps {
  readonly table: LogTable;
  readonly answers: readonly TableAnswer[];
  /** True while the answers belong to an earlier version of the table. */
  readonly isStale: boolean;
}

export function TableAnswers({ table, answers, isStale }: TableAnswersProps) {
  const [isOpening, setOpening] = useState(false);
  const play = (finding: TableFinding): void => {
    setOpening(true);
    void playFinding(table, finding).finally(() => setOpening(false));
  };
  return (
    <div className="log-table-answers" aria-busy={isStale}>
      {answers.map(({ question, title, summary, findings }) => (
        <details key={question} open={question === 'possible' && findings[0]!.verdict !== 'yes'}>
          <summary>
            <strong>{title}</strong>
            <span>{oneSentencePerLine(summary)}</span>
          </summary>
          <ul>
            {findings.map((finding) => (
              <li key={JSON.stringify(finding.claim)}>
                <div>
                  <span>{finding.claim.kind === 'elected' ? finding.subject : capitalize(finding.subject)}</span>
                  <Chip tone={toneOf(finding)}>{finding.outcome}</Chip>
                  {finding.verdict === 'yes' && (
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
              </li>
            ))}
          </ul>
        </details>
      ))}
    </div>
  );
}

const oneSentencePerLine = (text: string): string => text.replaceAll('. ', '.\n');

function toneOf({ verdict, claim }: TableFinding): 'plain' | 'ok' | 'warn' | 'bad' {
  if (verdict === 'undecided') return 'warn';
  if (verdict === 'yes') return claim.kind === 'lost' ? 'bad' : 'ok';
  return claim.kind === 'possible' ? 'bad' : 'plain';
}
