// npm run prove: checks the proof of agreement in tools/search/proof/multi-paxos.sexp with z3. Exits with 1 if an obligation is not proved.
import { parseArguments } from '../../src/cli/arguments.ts';
import { readArgumentsOrExit } from '../arguments.ts';
import { readMultiPaxosModel } from './proof/model.ts';
import { listObligations, type Obligation } from './proof/obligations.ts';
import { loadZ3 } from './proof/z3.ts';

const USAGE = `npm run prove -- [--smt]

  --smt   print the proof obligations as one SMT-LIB script for another solver, which must answer unsat to each`;

async function prove(obligations: readonly Obligation[]): Promise<number> {
  const solve = await loadZ3();
  let proved = 0;
  for (const { title, script } of obligations) {
    const answer = solve(script);
    if (answer === 'unsat') proved++;
    console.log(answer === 'unsat' ? `proved      ${title}` : `NOT PROVED  ${title}: ${answer}`);
  }
  console.log(`${proved} of ${obligations.length} obligations are proved.`);
  return proved === obligations.length ? 0 : 1;
}

const { options } = readArgumentsOrExit(USAGE, (args) => parseArguments(args, { command: 'prove', flags: ['--smt'] }));
const obligations = listObligations(readMultiPaxosModel());
if (options.length === 0) process.exitCode = await prove(obligations);
else console.log(obligations.map(({ title, script }) => `; ${title}\n${script}\n(reset)`).join('\n\n'));
