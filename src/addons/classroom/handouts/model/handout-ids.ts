// The IDs of the handouts. They are separate from the writers, so that the CLI's help does not load the engine.

export const HANDOUT_IDS = ['moodle', 'worksheet', 'notes'] as const;

export type HandoutId = (typeof HANDOUT_IDS)[number];
