import js from '@eslint/js';

// The page joins its scripts into one, so that each may use what another declares: whether a name exists is for the check of types.
export default [
  js.configs.recommended,
  {
    languageOptions: { ecmaVersion: 2022, sourceType: 'script' },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      'no-undef': 'off',
      'no-unused-vars': ['error', { vars: 'local' }],
      eqeqeq: 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'no-implied-eval': 'error',
    },
  },
  { files: ['samples/**'], languageOptions: { sourceType: 'module' } },
];
