// No test falls between the parts, and CI and the long run take them in the right order: node --test scripts/parts.test.mjs
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { inOrderOfNeed } from './part-order.mjs'
import { parts } from './part-table.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const atFullSize = parts.map(part => part.long ?? part.run)
const order = (files, turn = 0) => inOrderOfNeed(parts, files, turn).map(part => part.name)

test('parts have names of their own, and those of CI a time', () => {
  assert.equal(new Set(parts.map(part => part.name)).size, parts.length)
  assert.deepEqual(parts.filter(part => part.run && !(part.minutes > 0)), [])
})

test('every word of a filter is in the name of some test', () => {
  const names = ['Qingjian.Tests', 'Qingjian.SystemTests'].flatMap(project => {
    const files = readdirSync(join(root, 'tests', project), { recursive: true }).filter(file => /^(?!bin\/|obj\/).*\.cs$/.test(file))
    return files.flatMap(file => {
      const text = readFileSync(join(root, 'tests', project, file), 'utf8')
      const space = /^namespace ([\w.]+);/m.exec(text)?.[1]
      return [...text.matchAll(/^public (?:\w+ )*class (\w+)|public (?:async )?Task (\w+)/gm)].map(([, type, method]) => method ?? `${space}.${type}.`)
    })
  })
  const words = new Set([...atFullSize.join().matchAll(/FullyQualifiedName!?~([\w.]+)/g)].map(([, word]) => word))
  assert.ok(words.size > 30)
  assert.deepEqual([...words].filter(word => !names.some(name => name.includes(word))), [])
})

test('every file of browser tests is in one part', () => {
  const files = readdirSync(join(root, 'web/tests/browser')).filter(file => file.endsWith('.walk.mjs') && file !== 'pages.walk.mjs')
  assert.deepEqual(atFullSize.join(' ').match(/[\w-]+\.walk\.mjs/g).sort(), files.sort())
})

test('CI begins with checks and sweeps, and goes on with the part that most files touch', () => {
  const files = ['src/Qingjian.Registry/Grids/Grid.cs', 'src/Qingjian.Cases/Ordinary/Case.cs', 'tests/Qingjian.Tests/Cases/Ordinary/TierTests.cs']
  for (const turn of parts.keys()) assert.deepEqual(order(files, turn).slice(0, 4), ['checks', 'sweeps', 'cases', 'registry'])
})

test('a change in any project of the server touches a part', () => {
  const projects = readdirSync(join(root, 'src')).filter(name => name !== 'Qingjian.Vocabulary')
  assert.deepEqual(projects.filter(name => !parts.some(part => part.touches?.test(`src/${name}/Any.cs`))), [])
})

test('each part that nothing touches comes first at some commit', () => {
  const optional = parts.filter(part => part.run && !part.always).map(part => part.name)
  assert.deepEqual(optional.map((_, turn) => order(['README.md'], 1000 + turn)[2]).sort(), optional.sort())
})

test('the long run goes on where it stopped, also at a later commit, and lists where each part passed', t => {
  const folder = mkdtempSync(join(tmpdir(), 'qingjian-parts-'))
  t.after(() => rmSync(folder, { recursive: true }))
  const run = (program, ...args) => spawnSync(program, args, { cwd: folder, encoding: 'utf8' })
  const ask = (...args) => run('node', join(root, 'scripts/parts.mjs'), ...args).stdout.trim()
  const commit = () => run('sh', '-c', 'git add -A; git -c user.name=a -c user.email=a@example.org commit --allow-empty -qm a')
  const [first, second, third] = parts.map(part => part.name)
  run('git', 'init')
  writeFileSync(join(folder, '.gitignore'), '.run')
  commit()
  const state = ask('state')
  ask('record', first, state, '61', '0', '4')
  ask('record', second, state, '5', '3')
  assert.match(ask('due'), new RegExp(`^${third} (?!.*\\b${first}\\b).* ${second}$`))
  assert.match(ask('list'), new RegExp(`${first} .* ${state} \\S+ in 2 min, 4 skipped .*\\n.*${second} .* never, FAILED at ${state}`))

  writeFileSync(join(folder, 'new.cs'), '')
  assert.match(ask('state'), new RegExp(`^${state}\\+\\w+$`))
  commit()
  assert.match(ask('due'), new RegExp(`^${third} .* ${first} ${second}$`))
  assert.equal(run('node', join(root, 'scripts/parts.mjs'), 'command', 'long', 'nonsense').status, 2)
})
