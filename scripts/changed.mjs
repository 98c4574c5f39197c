// What a change touches, for ./test --changed: `node scripts/changed.mjs tests` prints a filter of the .NET tests, `pages` the changed files of the pages,
// `server` those of the server.
// The change is what is not committed yet and what the branch has before main; on main itself the last commit.
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'

const git = (...args) => execFileSync('git', args, { encoding: 'utf8' }).split('\n').filter(Boolean)
const main = git('rev-parse', '--verify', '--quiet', 'main')[0] ?? 'HEAD~1'
const since = git('merge-base', 'HEAD', main)[0] === git('rev-parse', 'HEAD')[0] && git('status', '--porcelain').length === 0 ? 'HEAD~1' : git('merge-base', 'HEAD', main)[0]
const files = [...new Set([...git('diff', '--name-only', since), ...git('ls-files', '--others', '--exclude-standard')])]

const root = 'tests/Qingjian.Tests'
const named = path => path.replace(`${root}/`, '').replaceAll('/', '.')

const classes = git('ls-files', '--cached', '--others', '--exclude-standard', `${root}/*.cs`).filter(existsSync).flatMap(file => {
  const text = readFileSync(file, 'utf8')
  const space = /^namespace ([\w.]+);/m.exec(text)?.[1]
  return [...text.matchAll(/^public (?:\w+ )*class (\w+)(?:\([^)]*\))?(?:\s*:\s*(\w+))?/gm)]
    .map(([, name, base]) => ({ file, name, base, full: `${space}.${name}.` }))
})

/** A test bears the name of the class that runs it, which is seldom that of its file: the facts of MarkTests run as MarksOnSqlite and MarksOnPostgres. */
const withHeirs = one => [one.full, ...classes.filter(heir => heir.base === one.name).flatMap(withHeirs)]

/** The tests in the folder that mirrors a folder of source; in the nearest above it when it has none. */
function mirror(folder) {
  for (let at = join(root, folder); at !== root && at !== 'tests'; at = dirname(at)) {
    // Some keep the namespace of a folder above.
    if (existsSync(at)) return [named(at), ...classes.filter(one => one.file.startsWith(`${at}/`) && !one.full.includes(named(at))).map(one => one.full)]
  }
  return []
}

/** Parts of full names of tests that a file touches. */
function touched(file) {
  if (file.startsWith('law/')) return ['Judgement', 'Rules']
  if (file.startsWith('tests/released/')) return ['Released']
  if (file.startsWith(`${root}/Fixtures/`)) return []
  if (file.startsWith(`${root}/`)) return classes.filter(one => one.file === file).flatMap(withHeirs)
  const source = /^src\/Qingjian\.(.+)$/.exec(file)?.[1]
  if (!source) return []
  if (source.includes('/Migrations/')) return ['MigrationTests', 'Released']
  if (!source.endsWith('.cs')) return []
  // The tests of Platform lie by folder, without its five groups.
  const folder = dirname(source).replace(/^Platform\/(Core|Documents|Files|Messaging|Operations)\//, 'Platform/')
  return [...mirror(folder), `.${basename(source, '.cs')}Tests`, `.${basename(source, '.cs')}On`]
}

if (process.argv[2] === 'server') console.log(files.filter(file => /^src\/.*\.cs$/.test(file)).join('\n'))
else if (process.argv[2] === 'pages') console.log(files.filter(file => /^web\/src\/.*\.(ts|vue)$/.test(file) && existsSync(file)).map(file => file.slice(4)).join('\n'))
else console.log([...new Set(['Architecture', 'InterfaceDescriptionTests', 'AccessMatrixTests', 'SameAnswerTests', ...files.flatMap(touched)])].map(name => `FullyQualifiedName~${name}`)
  .concat(files.filter(file => /^src\/.*\.cs$/.test(file)).map(file => `act=${basename(file, '.cs')}`)).join('|'))
