// Syntax, layering and determinism rules. Type-aware rules, React rules and import cycles are in .oxlintrc.json.
import { existsSync, readdirSync } from 'node:fs';
import { createNodeResolver, importX } from 'eslint-plugin-import-x';
import tseslint from 'typescript-eslint';

const TESTS = ['**/*.{test,spec}.{ts,tsx}'];
const TEST_SUPPORT = ['**/testing.{ts,tsx}', '**/*-testing.{ts,tsx}', '**/testing/**'];

/** Code that must give the same result on every platform. tsconfig.pure.json also compiles it, except api, without DOM and Node types. */
const DETERMINISTIC = ['src/{base,consensus,core,protocols,old-runs,api}/**/*.ts', 'src/{features,addons}/**/model/**/*.ts'];

const forbid = (importers, imported, message) => ({ target: `src/${importers}/**`, from: `src/${imported}`, message });

const PROTOCOLS_DIR = `${import.meta.dirname}/src/protocols`;
/** The folders in src/protocols that hold a protocol. */
const PROTOCOLS = readdirSync(PROTOCOLS_DIR).filter((name) => existsSync(`${PROTOCOLS_DIR}/${name}/simulation.ts`));

/** The folders of src/core, lowest first. Each imports only those before it, also for types. */
const CORE_ORDER = [
  'syntax',
  'markdown',
  'text-search',
  'sim',
  'checks',
  'metrics',
  'harm',
  'narration',
  'rule-code',
  'claims',
  'rules',
  'history',
  'view',
  'steps',
  'scripts',
  'table',
  'trace',
  'compare',
  'scenario',
  'documents',
  'print',
];

/** The add-ons, lowest first. */
const ADDON_ORDER = ['experiments', 'verification', 'diagrams', 'tables', 'build-paxos', 'classroom'];

/** The folders that hold several features, each with its features, lowest first. */
const FEATURE_ORDER = {
  features: ['bookmarks', 'user-guide', 'export', 'side-by-side', 'branches', 'runs'],
  'addons/experiments': ['sweep', 'what-if', 'compare', 'durability', 'import-log'],
  'addons/verification': ['model', 'explore', 'search'],
  'addons/classroom': ['lessons', 'homework', 'exam', 'practice', 'learn', 'handouts', 'lecture'],
};

/** Matches the folder of any feature, of the simulator or of an add-on. */
const FEATURE = '{features/*,addons/**}';

/** Lets each folder of `parent` import only itself and the folders before it. */
const inOrder = (parent, order, listName) => [
  ...order.map((name, i) =>
    forbid(
      `${parent}/${name}`,
      `${parent}/!(${order.slice(0, i + 1).join('|')})/**`,
      `The folders of ${parent} import each other in ${listName}.`,
    ),
  ),
  forbid(`${parent}/!(${order.join('|')})`, `${parent}/**`, `Add the folder to ${listName}.`),
];

/** The import rules of docs/development/architecture.md. */
const IMPORT_ZONES = [
  forbid('base', '!(base)/**', 'base depends on nothing.'),
  forbid('consensus', '!(base|consensus)/**', 'The shared vocabulary depends only on base.'),
  ...inOrder('core', CORE_ORDER, 'CORE_ORDER'),
  ...inOrder('addons', ADDON_ORDER, 'ADDON_ORDER'),
  ...Object.entries(FEATURE_ORDER).flatMap(([parent, order]) => inOrder(parent, order, 'FEATURE_ORDER')),
  {
    target: ['src/{!(addons|app|cli|api|protocols),protocols/!(register)}/**/*', 'src/protocols/*.ts'],
    from: 'src/addons/**',
    message: 'The simulator does not depend on an add-on. Only app, cli, api and protocols/register import one.',
  },
  {
    target: 'src/{!(addons),addons/!(diagrams)}/**/*',
    from: 'src/addons/diagrams/**',
    except: ['**/diagrams/model/index.ts'],
    message: 'Import the diagrams through addons/diagrams/model/index.ts.',
  },
  {
    target: 'src/addons/verification/model/specification/**',
    from: 'src/**',
    except: ['**/model/specification/**'],
    message: 'A specification shares no code with the algorithms.',
  },
  forbid('protocols/*/algorithm', '!(base|consensus|protocols)/**', 'An algorithm depends only on base and consensus.'),
  forbid('protocols/*/algorithm', 'protocols/*/!(algorithm)/**', 'An algorithm does not depend on its adapters.'),
  forbid('protocols/*/algorithm', 'protocols/*.ts', 'An algorithm does not depend on the modules that list all protocols.'),
  forbid('protocols/*/algorithm', 'protocols/*/*.ts', 'An algorithm does not depend on its entry files.'),
  {
    target: 'src/protocols/paxos/algorithm/{acceptor,candidate,leader,learner}.ts',
    from: 'src/protocols/paxos/algorithm/extensions/**',
    message: 'The four roles reach the extensions only through hooks.ts.',
  },
  ...PROTOCOLS.map((name) => forbid(`protocols/!(${name}|register)`, `protocols/${name}/**`, 'A protocol imports no other protocol.')),
  {
    target: 'src/old-runs/{paxos,raft}/**',
    from: 'src/!(base|consensus|old-runs)/**',
    except: ['**/algorithm/log.ts'],
    message: 'An old algorithm depends only on base, consensus and the log classes that snapshots name.',
  },
  forbid('old-runs', '{ui,features,api}/**', 'old-runs depends on no higher layer.'),
  {
    target: ['src/{!(old-runs|runtime),runtime/!(engines)}/**/*', 'src/runtime/engines/!(load-old-runs).ts'],
    from: 'src/old-runs/**',
    message: 'The earlier engines load on demand. Use loadOldRuns (runtime/engines/load-old-runs.ts).',
  },
  forbid(
    '{!(protocols|old-runs|addons),addons/!(classroom|experiments|verification),addons/*/!(practice|compare|model),addons/*/model/!(paxos|raft)}',
    'protocols/!(register)/**/*',
    'Only src/protocols names a protocol. The exercises, the comparison and the adapters of the searches are about specific protocols.',
  ),
  forbid('core', '!(base|consensus|core)/**', 'core depends on no higher layer. Entry points register the protocols.'),
  forbid('protocols', '{runtime,ui,features,api}/**', 'protocols depends on no higher layer.'),
  forbid(
    '{ui,features,addons/!(classroom),addons/classroom/!(lessons)}',
    'protocols/register/**',
    'Await loadProtocols (runtime/engines/load-protocols.ts) before creating a world.',
  ),
  forbid('runtime', '{ui,features,api}/**', 'runtime depends on no higher layer.'),
  forbid('ui', 'features/**', 'ui uses features only through their manifests (ui/state/feature-registry.ts).'),
  forbid('{features,addons}', `${FEATURE}/feature.ts`, 'Only app/features.ts imports a manifest.'),
  forbid(
    `${FEATURE}/model`,
    `{runtime,ui,${FEATURE}/{job,state,ui,gradebook,submissions}}/**`,
    'A model depends only on core and on other models.',
  ),
  forbid(`${FEATURE}/job`, `{ui,${FEATURE}/{state,ui}}/**`, 'A job runs in a worker, without the page.'),
  forbid(`{ui,app/palette,${FEATURE}/{state,ui}}`, 'runtime/storage/**', 'The page reaches stored runs only through a worker.'),
  forbid('!(app)', 'app/**', 'Nothing imports an entry point.'),
  forbid('!(cli)', 'cli/**', 'Nothing imports the CLI.'),
];

const NO_SKIPPED_TESTS = [
  {
    selector: 'MemberExpression[object.name=/^(it|test|describe)$/][property.name=/^(skip|only|todo|fixme)$/]',
    message: 'Do not commit skipped or focused tests.',
  },
  { selector: 'MemberExpression[property.name="waitForTimeout"]', message: 'Wait for a state, not for a fixed time.' },
];

const NO_PINNED_SEEDS = [
  'CallExpression[callee.object.name="fc"][callee.property.name=/^(assert|check|sample|configureGlobal)$/] > * > Property[key.name="seed"]',
  'ObjectExpression:has(> Property[key.name="numRuns"]) > Property[key.name="seed"]',
  'CallExpression[callee.name="makeRandomStream"][arguments.0.type="Literal"]',
  'ForStatement > VariableDeclaration > VariableDeclarator[id.name="seed"][init.type="Literal"]',
].map((selector) => ({
  selector,
  message: 'A property test obeys SYNOD_SEED. Give fast-check no seed, and take other seeds from src/base/seed-testing.ts.',
}));

const INEXACT_MATH = 'random|log.*|exp.*|pow|a?(sin|cos|tan)h?|atan2|cbrt|hypot';
const NO_NONDETERMINISM = [
  {
    selector: `MemberExpression[object.name="Math"][property.name=/^(${INEXACT_MATH})$/], [operator=/^\\*\\*=?$/]`,
    message: 'The result differs between runs or JavaScript engines.',
  },
  { selector: ':function[async=true], AwaitExpression', message: 'The simulation is synchronous.' },
  { selector: 'MemberExpression[property.name=/^(toLocale.+|localeCompare)$/]', message: 'The result depends on the locale.' },
];

const ONE_POLITE_LIVE_REGION = {
  selector: 'JSXAttribute[name.name="aria-live"], JSXAttribute[name.name="role"][value.value="status"]',
  message: 'Use <Status> (src/ui/kit/Status.tsx), so that announcements are queued in one live region.',
};

const MODULE_LEVEL = ':matches(Program, ExportNamedDeclaration, ExportDefaultDeclaration)';
/** Components, whose names are capitalized, are exempt. So is a function that only returns `import(…)`, whose type is the module. */
const FUNCTIONS_WITHOUT_RETURN_TYPE = [
  `${MODULE_LEVEL} > FunctionDeclaration[id.name!=/^[A-Z]/]`,
  `${MODULE_LEVEL} > VariableDeclaration > [id.name!=/^[A-Z]/]:not([id.typeAnnotation]) > :function[body.type!="ImportExpression"]`,
  'MethodDefinition[kind=/^(method|get)$/] > :function',
].map((selector) => `${selector}:not([returnType])`);

/** The rules of typescript-eslint cover either only exports or also local functions, and cannot exempt components. */
const RETURN_TYPE_RULE = {
  create: (context) => ({
    [FUNCTIONS_WITHOUT_RETURN_TYPE.join(', ')]: (node) => context.report({ node, message: 'Declare the return type.' }),
  }),
};

const LIVE_WORDING_RULE = {
  create: (context) => ({
    'CallExpression[callee.name=/^(phrase|fillPhrases|byVocabulary|articleAOr|notateProse|nodeName|format(Address|Ballot))$/]:not(:function *)':
      (node) =>
        context.report({
          node,
          message: 'A module constant would keep its words and names when the notation changes. Use a function or perNotation.',
        }),
  }),
};

/** Matches `n${id}`, but not `--n${id}`, which is a CSS variable. */
const NODE_NAME_RULE = {
  create: (context) => ({
    'TemplateElement[tail=false][value.raw=/(^|[^\\w\\\\-])n$/], JSXText[value=/(^|\\s)n$/]': (node) =>
      context.report({ node, message: 'Use nodeName for display, or spellNode for stored text (docs/development/text.md).' }),
  }),
};

/** `node.oneValue` and `n.oneValue` are exempt: they hold a node's role and values, not the setting. */
const MODE_FLAG_RULE = {
  create: (context) => ({
    [[
      'Identifier[name=/^(oneValue|is.*OneValue.*)$/]:not(MemberExpression[object.name=/^(n|node)$/] > *, TSPropertySignature > *)',
      'Literal[value="oneValue"]:not(TSLiteralType > *)',
      ':matches(BinaryExpression, SwitchCase) > Literal[value="one-value"]',
    ].join(', ')]: (node) => context.report({ node, message: 'Ask the mode for a capability (src/core/sim/protocol/mode.ts).' }),
  }),
};

const ENGINE_ON_THE_LEFT = 'BinaryExpression:matches([left.name=/engine$/i], [left.property.name=/engine$/i])';
const ENGINE_VERSION_RULE = {
  create: (context) => ({
    [`${ENGINE_ON_THE_LEFT}:matches([operator=/^[<>]/], [right.raw=/^\\d/], [right.name="ENGINE_VERSION"])`]: (node) =>
      context.report({ node, message: 'Only src/old-runs compares engine versions. Use isOldEngine or hasOldBehavior.' }),
  }),
};

/** These files write the setting `oneValue` to a scenario, a request or a stored result, or copy a node's view model. */
const MODE_FLAG_USERS = [
  'src/core/view/board/without-answers.ts',
  'src/addons/verification/explore/model/explore.ts',
  'src/addons/classroom/homework/job/load-assignment.ts',
  'src/addons/build-paxos/{job/check-draft,model/demonstration/*,state/{editor-store,open-editor,run-check}}.ts',
  'src/addons/verification/search/{job/search,state/search,ui/describe-search}.ts',
];

export default tseslint.config(
  { ignores: ['dist/', 'lib/', 'node_modules/', 'test-results/', 'playwright-report/', '**/*.mjs', '*.js'] },
  ...tseslint.configs.recommended,
  {
    files: ['**/*.{ts,tsx}'],
    linterOptions: { noInlineConfig: true },
    rules: {
      '@typescript-eslint/ban-ts-comment': ['error', { 'ts-expect-error': true }],
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-empty-object-type': ['error', { allowWithName: '^(JobRegistry|RuleSwitchesByProtocol)$' }],
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
      eqeqeq: 'error',
      'no-duplicate-imports': 'error',
      'no-empty': 'error',
      'no-restricted-syntax': ['error', ...NO_SKIPPED_TESTS],
      'no-warning-comments': 'error',
    },
  },
  { files: [...TESTS, ...TEST_SUPPORT], rules: { 'no-restricted-syntax': ['error', ...NO_SKIPPED_TESTS, ...NO_PINNED_SEEDS] } },
  {
    files: ['**/*.{ts,tsx}'],
    ignores: TESTS,
    plugins: {
      synod: {
        rules: {
          'return-type': RETURN_TYPE_RULE,
          'live-wording': LIVE_WORDING_RULE,
          'node-name': NODE_NAME_RULE,
          'mode-flag': MODE_FLAG_RULE,
          'engine-version': ENGINE_VERSION_RULE,
        },
      },
    },
    rules: {
      'max-lines-per-function': ['error', 100],
      'synod/return-type': 'error',
      'synod/live-wording': 'error',
    },
  },
  {
    files: ['src/**/*.{ts,tsx}'],
    ignores: [...TESTS, ...TEST_SUPPORT],
    plugins: { 'import-x': importX },
    settings: { 'import-x/resolver-next': [createNodeResolver()] },
    rules: {
      'import-x/no-restricted-paths': ['error', { basePath: import.meta.dirname, zones: IMPORT_ZONES }],
      'no-restricted-imports': ['error', { patterns: [{ regex: '[/-]testing[./]', message: 'Test support is for tests only.' }] }],
    },
  },
  {
    files: ['src/{ui,app/palette}/**/*.{ts,tsx}', `src/${FEATURE}/{state,ui}/**/*.{ts,tsx}`],
    ignores: [...TESTS, ...TEST_SUPPORT],
    rules: {
      '@typescript-eslint/no-restricted-imports': [
        'error',
        {
          patterns: [{ regex: '/job/', allowTypeImports: true, message: 'The page starts a job with runJob and imports only its types.' }],
        },
      ],
    },
  },
  {
    files: ['src/**/*.{ts,tsx}'],
    ignores: [...TESTS, ...TEST_SUPPORT, 'src/ui/kit/observe-size.ts'],
    rules: {
      'no-restricted-globals': [
        'error',
        { name: 'URLSearchParams', message: 'Use src/base/url-fragment.ts.' },
        { name: 'ResizeObserver', message: 'Use src/ui/kit/observe-size.ts.' },
      ],
    },
  },
  {
    files: ['src/{app,ui,features,addons,core/view,core/print}/**/*.{ts,tsx}'],
    ignores: [...TESTS, ...TEST_SUPPORT, ...MODE_FLAG_USERS, 'src/addons/verification/model/**'],
    rules: { 'synod/mode-flag': 'error' },
  },
  { files: ['src/**/*.{ts,tsx}'], ignores: [...TESTS, ...TEST_SUPPORT, 'src/base/notation/**'], rules: { 'synod/node-name': 'error' } },
  {
    files: ['src/**/*.{ts,tsx}'],
    ignores: [...TESTS, 'src/old-runs/**', 'src/core/sim/engines.ts'],
    rules: { 'synod/engine-version': 'error' },
  },
  {
    files: ['tools/search/claims/*.ts'],
    ignores: ['tools/search/claims/check-run.ts'],
    rules: {
      '@typescript-eslint/no-restricted-imports': [
        'error',
        {
          patterns: [
            {
              regex: '/src/.*/(claims|steps|checks)[/.]',
              allowTypeImports: true,
              message: 'The claim checker shares no code with what makes or words claims, or with the invariant checks.',
            },
          ],
        },
      ],
    },
  },
  {
    files: DETERMINISTIC,
    ignores: TESTS,
    rules: {
      'no-restricted-globals': ['error', 'Date', 'Intl', 'Promise'],
      'no-restricted-syntax': ['error', ...NO_NONDETERMINISM],
    },
  },
  {
    files: DETERMINISTIC.flatMap((folder) => TEST_SUPPORT.map((support) => [folder, support])),
    ignores: TESTS,
    rules: { 'no-restricted-syntax': ['error', ...NO_NONDETERMINISM, ...NO_PINNED_SEEDS] },
  },
  {
    files: ['src/**/*.tsx'],
    ignores: [...TESTS, 'src/ui/kit/Status.tsx', 'src/app/shell/LiveRegion.tsx'],
    rules: { 'no-restricted-syntax': ['error', ONE_POLITE_LIVE_REGION] },
  },
);
