import { readdirSync, readFileSync, statSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import vue from '@vitejs/plugin-vue'
import { ElementPlusResolver } from 'unplugin-vue-components/resolvers'
import components from 'unplugin-vue-components/vite'
import { defineConfig } from 'vitest/config'
import { earlyPaint } from './scripts/early-paint.ts'
import { fieldWorker } from './scripts/field-worker.ts'
import { manual } from './scripts/manual.ts'
import { recognitionFiles } from './scripts/recognition-files.ts'
import { tooOld } from './scripts/too-old.ts'

const here = (path: string) => fileURLToPath(new URL(path, import.meta.url))

// Loading the component library anew for each file is most of a run. Only what replaces a module, or lives on the phone's own state, needs that.
const specs = readdirSync(here('./src'), { recursive: true, encoding: 'utf8' }).filter(name => name.endsWith('.spec.ts')).map(name => `src/${name}`)
const apart = specs.filter(path => path.startsWith('src/field/') || readFileSync(here(path), 'utf8').includes('vi.mock('))

const numberInput = (name: string) => (name === 'ElInputNumber'
  ? { name, from: '@/ui/typing/numberInput', sideEffects: 'element-plus/es/components/input-number/style/css' }
  : undefined)

// A group draws its `options` as radio buttons without a tag of theirs on the page, so their style comes with the group.
const radioGroup = (name: string) => (name === 'ElRadioGroup'
  ? { name, from: 'element-plus/es', sideEffects: ['radio-group', 'radio-button'].map(part => `element-plus/es/components/${part}/style/css`) }
  : undefined)

// A build does not write the types of the interface. Vue must not see them either, or it would declare props differently where they happen to lie.
const isFile = (file: string) => !file.endsWith('api/schema.d.ts') && Boolean(statSync(file, { throwIfNoEntry: false })?.isFile())
const withoutSchema = {
  fileExists: isFile,
  readFile: (file: string) => (isFile(file) ? readFileSync(file, 'utf8') : undefined),
}

export default defineConfig({
  plugins: [
    vue({ script: { fs: withoutSchema } }),
    // Only Element Plus comes in by tag name; our own parts are imported where they are used, so a reader can follow them.
    components({ dirs: [], dts: false, resolvers: [numberInput, radioGroup, ElementPlusResolver({ importStyle: 'css', directives: true })] }),
    tooOld(),
    earlyPaint(),
    fieldWorker(),
    manual(),
    recognitionFiles(),
  ],
  resolve: { alias: { '@': here('./src') } },
  build: {
    // The browsers of government desktops, such as that of UOS 20, have cores from 80 on. scripts/check-browsers.mjs holds the result against it.
    target: 'chrome80',
    cssTarget: 'chrome80',
    modulePreload: { polyfill: false },
    // The content policy allows data: for pictures only.
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 900,
    reportCompressedSize: false,
    rolldownOptions: {
      input: { console: here('./index.html'), signIn: here('./sign-in.html'), public: here('./public.html'), field: here('./field.html') },
    },
  },
  server: {
    host: '127.0.0.1',
    // The check of evidence bundles is the very script the bundles carry; it lies with the evidence library.
    fs: { allow: ['..'] },
    proxy: { '/api': process.env.QINGJIAN_URL ?? 'http://127.0.0.1:8080' },
  },
  test: {
    environment: 'happy-dom',
    projects: [
      { extends: true, test: { name: 'together', include: specs.filter(path => !apart.includes(path)), isolate: false, unstubGlobals: true } },
      { extends: true, test: { name: 'apart', include: apart } },
    ],
    // Tables of Element Plus are slow to draw without a browser.
    testTimeout: 60_000,
    server: { deps: { inline: ['element-plus'] } },
  },
})
