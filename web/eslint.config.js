import vue from 'eslint-plugin-vue'
import ts from 'typescript-eslint'
import typed from './scripts/typed-parser.mjs'

// The clock of a machine may stand in any zone; what the pages show and send is Beijing time.
const beijing = ['error',
  { selector: 'NewExpression[callee.name="Date"]', message: '日期和时间一律用 ui/format.ts 的函数（北京时间）' },
  { selector: 'CallExpression[callee.object.name="Date"][callee.property.name!="now"]', message: '日期和时间一律用 ui/format.ts 的函数（北京时间）' },
  { selector: 'MemberExpression[property.name=/^toLocale/]', message: '日期、时间和数字一律用 ui/format.ts 的函数' }]

export default ts.config(
  { ignores: ['dist/', 'node_modules/', 'src/api/schema.d.ts', 'src/api/words.ts', 'src/api/shown.ts', 'tests/out/'] },
  ...ts.configs.recommended,
  ...vue.configs['flat/recommended'],
  { files: ['**/*.{js,mjs,ts}'], languageOptions: { parser: typed } },
  {
    files: ['**/*.{js,mjs,ts,vue}'],
    languageOptions: { parserOptions: { parser: typed, projectService: true, extraFileExtensions: ['.vue'] } },
    rules: {
      // What fails on the way to the server must reach somebody: it is awaited, or left alone by a plain void.
      '@typescript-eslint/no-floating-promises': 'error',
      '@typescript-eslint/no-misused-promises': 'error',
    },
  },
  {
    rules: {
      // Layout of templates is left to the writer.
      'vue/max-attributes-per-line': 'off',
      'vue/singleline-html-element-content-newline': 'off',
      'vue/multiline-html-element-content-newline': 'off',
      'vue/html-self-closing': 'off',
      'vue/html-indent': 'off',
      'vue/html-closing-bracket-newline': 'off',
      'vue/first-attribute-linebreak': 'off',
      'vue/attributes-order': 'off',
      'vue/multi-word-component-names': 'off',
      'vue/require-default-prop': 'off',
      // What people wrote is text, never markup; and the content policy forbids inline styles.
      'vue/no-v-html': 'error',
      'vue/no-static-inline-styles': 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      'max-len': ['error', { code: 160 }],
      'no-restricted-properties': ['error',
        { property: 'innerHTML', message: '文字一律按文本显示' },
        { property: 'outerHTML', message: '文字一律按文本显示' },
        { property: 'insertAdjacentHTML', message: '文字一律按文本显示' },
        { property: 'srcdoc', message: '文字一律按文本显示' }],
      'no-eval': 'error',
      'no-new-func': 'error',
    },
  },
  { files: ['src/**'], ignores: ['src/ui/format.ts', '**/*.spec.ts'], rules: { 'no-restricted-syntax': beijing, 'vue/no-restricted-syntax': beijing } },
  // The walks read markup to name what they found; nothing is written.
  { files: ['tests/**'], rules: { 'no-restricted-properties': 'off' } },
)
