// Answers what ./test and .ci/run ask about the parts of part-table.mjs, and keeps in .run/parts.json how each last ended at full size.
//   quick, quick-walk                   the filter of the .NET tests of the quick run, and its browser test
//   command part|long NAME              the shell command of a part, as CI runs it or at full size
//   for-ci                              "name seconds [always]" for each part that CI may run, the most needed first
//   long-only                           the parts that CI never runs
//   due                                 the parts that have not passed on this state of the code, the longest ago first
//   state                               names that state: the commit, and a digest of what is not committed
//   record NAME STATE SECONDS FAILED SKIPPED    notes how a part ended
//   list                                the table for people
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { inOrderOfNeed, stillDue } from './part-order.mjs'
import { parts, quick, quickWalk } from './part-table.mjs'

/** Outside a repository, as in an unpacked archive, there is no history. */
function git(...args) {
  try { return execFileSync('git', ['-c', 'core.quotePath=false', ...args], { encoding: 'utf8', stdio: 'pipe', maxBuffer: 1e9 }).trim() }
  catch { return '' }
}
const lines = text => text.split('\n').filter(Boolean)

function state() {
  const changed = [...lines(git('diff', '--name-only', 'HEAD')), ...lines(git('ls-files', '--others', '--exclude-standard'))]
  const digest = changed.reduce((hash, file) => hash.update(file).update(existsSync(file) ? readFileSync(file) : ''), createHash('sha256'))
  return (git('rev-parse', '--short=9', 'HEAD') || `run-${process.ppid}`) + (changed.length > 0 ? `+${digest.digest('hex').slice(0, 6)}` : '')
}

/** The files of the commits after QINGJIAN_CI_SINCE, or else of the last commit and those of the four hours before it. */
function latestFiles() {
  const since = process.env.QINGJIAN_CI_SINCE
  const range = since ? `${since}..HEAD` : `--since=@${Number(git('log', '-1', '--format=%ct')) - 4 * 3600}`
  return [...new Set(lines(git('log', '--format=', '--name-only', range)))]
}

const file = '.run/parts.json'
const records = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {}

function refuse(why) {
  console.error(why)
  process.exit(2)
}

function command(size, name) {
  const part = parts.find(one => one.name === name) ?? refuse(`There is no part "${name}". ./test --list names them.`)
  return size === 'long' ? part.long ?? part.run : part.run ?? refuse(`"${name}" runs at full size only: ./test --long ${name}`)
}

function record(name, state, seconds, failed, skipped) {
  const ended = { state, at: new Date().toISOString(), minutes: Math.ceil(seconds / 60), skipped: Number(skipped ?? 0) }
  records[name] = Number(failed) === 0 ? { passed: ended } : { ...records[name], failed: ended }
  mkdirSync('.run', { recursive: true })
  writeFileSync(file, JSON.stringify(records, undefined, 2))
}

function list() {
  const rows = parts.map(({ name, what, run }) => {
    const { passed, failed } = records[name] ?? {}
    const last = passed ? `${passed.state} ${passed.at.slice(0, 10)} in ${passed.minutes} min${passed.skipped ? `, ${passed.skipped} skipped` : ''}` : 'never'
    return [name, run ? 'yes' : '', last + (failed ? `, FAILED at ${failed.state}` : ''), what]
  })
  rows.unshift(['part', 'CI', 'last passed here at full size', 'what it runs'])
  const widths = rows[0].map((_, at) => Math.max(...rows.map(row => row[at].length)))
  return rows.map(row => `  ${row.map((cell, at) => cell.padEnd(widths[at])).join('  ')}`.trimEnd()).join('\n')
}

const answers = {
  quick: () => quick,
  'quick-walk': () => quickWalk,
  command,
  'for-ci': () => inOrderOfNeed(parts, latestFiles(), Number(git('rev-list', '--count', 'HEAD')))
    .map(part => `${part.name} ${part.minutes * 60} ${part.always ? 'always' : ''}`).join('\n'),
  'long-only': () => parts.filter(part => !part.run).map(part => part.name).join(' '),
  due: () => stillDue(parts, records, state()).map(part => part.name).join(' '),
  state,
  record,
  list,
}
const [question, ...given] = process.argv.slice(2)
const answer = answers[question](...given)
if (answer !== undefined) console.log(answer)
