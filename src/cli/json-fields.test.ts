// @module-tag slow
// The JSON output has the fields that docs/reference/cli.md names. The tests of each command check the other fields, and the values.
import { expect, it } from 'vitest';
import { runCli, setUpTempFolder } from './testing.ts';

const { at } = setUpTempFolder();
const INPUTS = 'src/cli/testdata/inputs';
const RELEASED = 'src/app/testdata/releases/0.5.0';

it.each([
  ['show - --steps', 'cluster 3 exact\ntimeout n1\nrun until leader', 'steps event index at episode headline sentences claims kind events'],
  ['explore - --commands 1 --states 50', 'cluster 3 exact\ntimeout n1\nrun until leader', 'end cutBy limitations exhaustive alreadyChosen'],
  ['table -', 'S1 1 2\nS2 1\nS3 1', 'claim lastSlot verdict subject outcome reason quorum scenario'],
  ['table -', 'P1 -> A1, A2: Prepare(1)\nP1 -> A1, A2: Accept(1, tea)', 'actors role name displayName inferences runNotes'],
  [
    'table -',
    'P1 -> A1, A2: Prepare(1)\nP2 -> A2, A3: Prepare(2)\nA2 -> P2: Promise(2)\nP1 -> A1, A2: Accept(1, tea)\nA2 -> P1: Accepted(1, tea)',
    'line rule correctedRun description',
  ],
  [
    'table -',
    'P -> A, B: Prepare(1)\nA -> P: Promise(1)\nB -> P: Promise(1)\nP -> A: Accept(1, X)\nQ -> A, B: Prepare(2)\nP -> B: Accept(1, X)\nB -> P: Accepted(1, X)',
    'completion',
  ],
  [
    'table -',
    'P1 -> A1, A2: Prepare(1)\nP1 -> A1, A2: Accept(1, X)\nP2 -> A2, A3: Prepare(2)\nA2 -> P2: Promise(2, (1, X))\nP2 -> A2, A3: Accept(2, Y)',
    'switchOffers ruleSwitch',
  ],
  [
    'table -',
    'S1 -x S2, S3: Accept(1, slot=1, a)\nS1 -> S2: Accept(1, slot=2, b)\nS3 -> S2: Prepare(2)\nS3 -> S2: Accept(2, slot=1, c)',
    'partialRun',
  ],
  [
    'test -',
    'function applyThrough(applied, chosen) { return 9; }',
    'functions warnings failures calls property description call args result lines',
  ],
  [`grade ${RELEASED}/assignment.synod ${RELEASED}/submission.synod`, '', 'challenge trace late variantId comment goal event at'],
  [
    `grade - ${INPUTS}/class --gradebook ${INPUTS}/canvas.csv --column new --max-grade 10 --out ${at('filled.csv')}`,
    `goal leader\nfrom ${INPUTS}/start.txt`,
    'format column feedbackColumn decimalSign encoding out maxGrade commentsNotWritten unmarked zeroGrades inexactMatches',
  ],
])('%s has its fields (case %#)', async (command, input, fields) => {
  const { out, err } = await runCli([...command.split(' '), '--json'], input);
  const found = new Set<string>();
  expect(out, err).not.toBe('');
  JSON.parse(out, (key, value: unknown) => (found.add(key), value));
  expect(fields.split(' ').filter((field) => !found.has(field))).toEqual([]);
});
