// Reduces the claims in `show --steps --json` to their names and fields. The runs of a mode are compared together, so a claim may move to
// another step or run.
import { readdirSync } from 'node:fs';
import { listJsonFields } from './json-output.ts';
import { TEST_DATA_DIR } from './releases.ts';

export interface ClaimPin {
  readonly mode: string;
  /** The claim's kind. For an idea, its name follows. */
  readonly claim: string;
  readonly fields: readonly string[];
}

interface StepsJson {
  readonly steps: readonly { readonly claims: readonly { readonly kind: string; readonly name?: string; readonly isImplied?: true }[] }[];
}

const RUNS_DIR = `${TEST_DATA_DIR}/claims`;

export const CLAIM_MODES: readonly string[] = readdirSync(RUNS_DIR);

/** Returns the arguments of `synod` for each run of the mode. */
export const listClaimCommands = (mode: string): string[][] =>
  readdirSync(`${RUNS_DIR}/${mode}`).map((name) => ['show', `${RUNS_DIR}/${mode}/${name}`, '--steps', '--json']);

export function toClaimPins(mode: string, outputs: readonly string[]): ClaimPin[] {
  const claimsByName = new Map<string, object[]>();
  const steps = outputs.flatMap((output) => (JSON.parse(output) as StepsJson).steps);
  // Any claim can have `isImplied`, depending on the wording of its step.
  for (const { isImplied: _isImplied, ...claim } of steps.flatMap(({ claims }) => claims)) {
    const name = claim.kind === 'idea' ? `idea ${claim.name}` : claim.kind;
    claimsByName.set(name, [...(claimsByName.get(name) ?? []), claim]);
  }
  return [...claimsByName.keys()].sort().map((claim) => ({ mode, claim, fields: listJsonFields(claimsByName.get(claim)!, []) }));
}
