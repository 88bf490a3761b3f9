/** Mutants that no test can kill because they behave like the original code, by mutant ID. Each reason starts with the function's name. */
export const EQUIVALENT_MUTANTS: Readonly<Record<string, string>> = {
  fa8b5f5c: 'trackHighestRound: for an equal round, the assignment stores the same value.',
  '31512dff': 'startPhase1: resendPrepare, the only reader of `candidacy.resigned`, treats undefined like an absent property.',
  dbeaddb2: 'applyConfiguration: the deletion only frees memory, because every reader of `unapplied` skips applied slots.',
  '25703556': 'RaftLog.compact: the assignment only frees memory, because no caller asks for a configuration below the floor.',
};
