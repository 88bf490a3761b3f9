import type { Rolldown } from 'vite';

/**
 * The protocols must be registered before other modules read them. Splitting can change the order in which modules run, so the registration
 * and all that it imports form one chunk.
 */
export const CLI_CODE_SPLITTING: Rolldown.CodeSplittingOptions = {
  groups: [{ name: 'engine', test: /[\\/]protocols[\\/]register[\\/](?!rule-code)/ }],
};
