// Chooses the course's notation.
import { useState } from 'react';
import {
  DEFAULT_NOTATION,
  nodeName,
  nodeNameIn,
  nodeNamesToField,
  notationOf,
  printNotation,
  capitalize,
  formatBallotIn,
  MAX_NODE_NAME_LENGTH,
  NOTATION_CHOICES,
  phrase,
  withNotation,
  type Notation,
} from '../../base/index.ts';
import { formatBallot, formatSpelledEntry } from '../../consensus/index.ts';
import { Button } from '../../ui/kit/Button.tsx';
import { Segmented } from '../../ui/kit/ChoiceControls.tsx';
import { TextField } from '../../ui/kit/Field.tsx';
import { Section } from '../../ui/kit/Panel.tsx';
import { chooseNotation, useNotation } from '../../ui/state/page/notation.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { useUiState } from '../../ui/state/ui-state.ts';

const writeExample = (): string =>
  `${nodeName(2)} ${phrase('votes for')} ${formatSpelledEntry('v=add')} ${phrase('in ballot')} ${formatBallot({ round: 2, node: 5 })}.`;
const NAME_CHOICES = ['n1', 'S1', 'A'];
const FIRST_LIST = 'Ann,Bob,Cy,Dee,Eve';

export function NotationForm() {
  const notation = { ...DEFAULT_NOTATION, ...notationOf(useNotation((s) => s.chosen)) };
  const isSuspended = useNotation((s) => s.isSuspended);
  const hasOwn = useUiState((c) => c.notation !== '');
  const hasRunNotation = useRunState((s) => s.run?.notation !== undefined);
  const [wantsList, setWantsList] = useState(false);
  const change = (part: Notation): void => chooseNotation(printNotation({ ...notation, ...part }));
  const isList = wantsList || !NAME_CHOICES.includes(notation.names);
  const exampleBallot = (ballots: typeof notation.ballots): string => formatBallotIn({ ...notation, ballots }, 2, 5);
  // Long names are never written in a ballot.
  const ballotChoices = NOTATION_CHOICES.ballots.filter((style) => style === '2.5' || exampleBallot(style) !== '2.5');
  return (
    <Section title="Notation">
      <div className="kit-stack-loose" data-part="notation">
        <Segmented
          label="Node names"
          value={isList ? 'other' : notation.names}
          options={[...NAME_CHOICES.map((value) => ({ value, label: value })), { value: 'other', label: 'Other' }]}
          onChange={(names) => {
            setWantsList(names === 'other');
            change({ names: names === 'other' ? FIRST_LIST : names });
          }}
        />
        {isList && <NameList names={notation.names} onChange={(names) => change({ names })} />}
        <Segmented
          label="Ballots"
          value={ballotChoices.includes(notation.ballots) ? notation.ballots : '2.5'}
          options={ballotChoices.map((value) => ({ value, label: exampleBallot(value) }))}
          onChange={(ballots) => change({ ballots })}
        />
        <Segmented<typeof notation.values>
          label="Values"
          value={notation.values}
          options={{ commands: 'v=add', plain: 'add' }}
          onChange={(values) => change({ values })}
        />
        <Segmented<typeof notation.words>
          label="Words for Paxos"
          value={notation.words}
          options={{ ballot: 'Ballot, vote', proposal: 'Proposal number, accepted value' }}
          onChange={(words) => change({ words })}
        />
        <p className="kit-sentence">
          Example: <b>{withNotation(notation, writeExample)}</b>
          {isSuspended ? ' This built-in lesson keeps its own notation.' : ' Saved files, links and exports keep the notation.'}
        </p>
        <div className="kit-actions">
          <Button
            disabled={!hasOwn && !hasRunNotation}
            onClick={() => {
              setWantsList(false);
              chooseNotation('');
            }}
          >
            Reset notation
          </Button>
        </div>
      </div>
    </Section>
  );
}

/** Applies the names on Enter or blur, because a name that is half typed can be invalid. */
function NameList({ names, onChange }: { readonly names: string; readonly onChange: (names: string) => void }) {
  const [draft, setDraft] = useState<string | null>(null);
  const text = draft ?? (names.includes(',') ? names.split(',') : [1, 2, 3].map((node) => nodeNameIn({ names }, node))).join(' ');
  const parsed = nodeNamesToField(text.match(/[^\s,]+/g) ?? []);
  const commit = (): void => {
    if (parsed.ok && draft !== null) onChange(parsed.value);
  };
  return (
    <TextField
      label={`Names, in order (up to ${MAX_NODE_NAME_LENGTH} characters each)`}
      value={text}
      error={parsed.ok ? '' : capitalize(parsed.error)}
      spellCheck={false}
      onChange={(e) => setDraft(e.target.value)}
      onBlur={commit}
      onKeyDown={(e) => e.key === 'Enter' && commit()}
    />
  );
}
