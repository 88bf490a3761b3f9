// Syntax rules. Type-aware and React rules are in .oxlintrc.json; tools/tidy.ts checks layers and banned calls.
import tseslint from 'typescript-eslint';

export default tseslint.config(
  { ignores: ['dist/', 'lib/', 'node_modules/', 'test-results/', 'playwright-report/', 'tools/*.mjs', '*.js', '**/*.frozen.js'] },
  ...tseslint.configs.recommended,
  {
    files: ['**/*.{ts,tsx}'],
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-non-null-assertion': 'off',
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
      'no-console': 'off',
      eqeqeq: 'error',
    },
  },
  {
    files: ['src/**/*.tsx'],
    ignores: ['src/ui/kit/Status.tsx', 'src/app/shell/LiveRegion.tsx'],
    rules: {
      'no-restricted-syntax': [
        'error',
        {
          selector: 'JSXAttribute[name.name="aria-live"], JSXAttribute[name.name="role"][value.value="status"]',
          message: 'The page has one voice: what changes by itself is a Status (src/ui/kit/Status.tsx).',
        },
      ],
    },
  },
);
