// The goal `level ID` asks for rule code that passes a level of Build Paxos. An assignment has either such goals or conditions.

/** Only the code is graded, so the run that carries an assignment of levels is a new cluster. */
export const LEVEL_ASSIGNMENT_SCENARIO = 'cluster 3';

export const toLevelGoal = (id: string): string => `level ${id}`;

/** Returns null for a condition. The level may not exist. */
export const levelIdOf = (goal: string): string | null => /^level\s+([a-z\d-]+)$/.exec(goal)?.[1] ?? null;

export const levelIdsOf = (goals: readonly string[]): readonly string[] => goals.flatMap((goal) => levelIdOf(goal) ?? []);

export const hasLevelGoals = ({ goals }: { readonly goals: readonly string[] }): boolean => levelIdsOf(goals).length > 0;
