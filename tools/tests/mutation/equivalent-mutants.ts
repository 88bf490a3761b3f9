/** Mutants that no test can kill because they behave like the original code, by mutant ID. Each reason starts with the function's name. */
export const EQUIVALENT_MUTANTS: Readonly<Record<string, string>> = {
  '25703556': 'RaftLog.compact: the assignment only frees memory, because no caller asks for a configuration below the floor.',
  '31719c9d': 'sameEntry: the check only narrows the type, because only a configuration has the field `after`.',
  '96a1f773': 'serveReadyReads: the check only saves work, because the block serves nothing if the leader has no pending reads.',
};
