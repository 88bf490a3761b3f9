// The sizes that are checked both before a file is cleaned and by its parser. docs/reference/files.md lists every limit.

export const MAX_TEXT_FILE_BYTES = 64_000_000;
/** For a scenario, and for the lines of a challenge up to `from below`. */
export const MAX_SCENARIO_CHARACTERS = 200_000;
export const MAX_JSON_SCENARIO_CHARACTERS = 1_000_000;
/** A legitimate trace of a million events is far smaller. */
export const MAX_TRACE_CHARACTERS = 32_000_000;
