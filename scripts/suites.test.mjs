// The last line of ./test is true: node --test scripts/suites.test.mjs. Scripts stand in for dotnet and the browser.
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { chosen } from '../web/tests/browser/chosen.mjs'
import { readList } from './may-pass-alone.mjs'

process.chdir(fileURLToPath(new URL('..', import.meta.url)))

const [slow, other, racing] = ['Slow', 'Other', 'Two_book'].map(method => `Demo.Tests.Seats.${method}`)
const summary = (failed, passed) => `echo '${failed ? 'Failed' : 'Passed'}!  - Failed: ${failed}, Passed: ${passed}, Skipped: 0'; exit ${failed ? 1 : 0}`
const result = (name, outcome, message = '') =>
  `<UnitTestResult testName="${name}" outcome="${outcome}"><Output><ErrorInfo><Message>${message}</Message></ErrorInfo></Output></UnitTestResult>`

/** Does `use` in a checkout of its own with these files. */
function within(files, use) {
  const [root, before] = [mkdtempSync(join(tmpdir(), 'qingjian-suites-')), process.cwd()]
  for (const file of ['suites.sh', 'results.mjs', 'may-pass-alone.mjs']) cpSync(`scripts/${file}`, join(root, 'scripts', file))
  const all = {
    'tests/Demo.Tests/Seats.cs': 'public void Slow() {} public async Task Other() {} public void Counted() {}',
    'tests/Demo.Tests/Booking.cs': 'public Task Two_book() => Task.WhenAll(Book(), Book());',
    'web/tests/browser/lists.walk.mjs': '',
    'web/tests/browser/phone.walk.mjs': 'await house.kill()',
    ...files,
  }
  try {
    process.chdir(root)
    for (const [path, text] of Object.entries(all)) {
      mkdirSync(dirname(path), { recursive: true })
      writeFileSync(path, text, { mode: 0o755 })
    }
    return use()
  }
  finally {
    process.chdir(before)
    rmSync(root, { recursive: true })
  }
}

const conclude = (steps, files) => within(files, () => {
  const { stdout, status } = spawnSync('bash', ['-uo', 'pipefail', '-c', `PATH=$PWD/bin:$PATH started=0; . scripts/suites.sh; ${steps}; conclude`])
  return { said: `${stdout}`, end: [`${stdout}`.trim().split('\n').at(-1), status] }
})

/** Ten tests, of which `failed` fail; `alone` is what a second try does. */
const dotnet = ({ listed = [], failed = [], skipped = [], first = summary(failed.length, 10 - failed.length), alone = summary(0, failed.length) }) =>
  conclude('tests Demo.Tests Demo.Tests', {
    'tests/may-pass-alone.txt': listed.map(name => `${name}  waits for a slow disk\n`).join(''),
    '.run/tests/Demo.Tests.trx': [...failed.map(name => result(name, 'Failed')), ...skipped.map(name => result(name, 'NotExecuted', 'no data'))].join(''),
    'bin/dotnet': `#!/bin/bash\ncase "$*" in *"--filter FullyQualifiedName=${slow}"*) ${alone} ;; *) ${first} ;; esac`,
  })

const walks = list => conclude('walks browser', {
  'tests/may-pass-alone.txt': list,
  '.run/tests/keep': '',
  'scripts/browser-test.sh': `#!/bin/bash\n[ -z "$1" ] || { echo '2 passed, 0 failed'; exit; }
    echo 'failed in: lists.walk.mjs'; echo '4 passed, 1 failed'; exit 1`,
})

test('a run without failures passes', () => assert.deepEqual(dotnet({}).end, ['10 passed, 0 failed', 0]))

test('a run that was terminated before its summary fails, although it ends with 0', () =>
  assert.deepEqual(dotnet({ first: `echo 'Test run for Demo.Tests.dll'; exit 0` }).end, ['0 passed, 1 failed', 1]))

test('the tests of Vitest and of Node are counted one by one', () => {
  const counted = output => conclude(`mkdir -p .run/tests; suite units printf '${output}'`, {}).end
  assert.deepEqual(counted(' Test Files  2 passed (2)\\n      Tests  7 passed (7)\\n'), ['7 passed, 0 failed', 0])
  assert.deepEqual(counted('      Tests  2 failed | 5 passed (7)\\n'), ['5 passed, 2 failed', 1])
  assert.deepEqual(counted('# tests 7\\n# pass 6\\n# fail 1\\n'), ['6 passed, 1 failed', 1])
})

test('a test that would pass alone fails the run', () => assert.deepEqual(dotnet({ failed: [slow] }).end, ['9 passed, 1 failed', 1]))

test('a listed test that passes alone is named, and counted once', () => {
  const { said, end } = dotnet({ listed: [slow], failed: [`${slow}(row: 1)`, `${slow}(row: 2)`] })
  assert.deepEqual(end, ['10 passed, 0 failed', 0])
  assert.match(said, /PASSED ONLY ALONE.*Seats\.Slow$/m)
})

for (const [how, run] of Object.entries({
  'fails again': { alone: summary(1, 0) },
  'is not found again': { alone: 'echo "No test matches the given testcase filter"' },
  'is skipped the second time': { alone: 'echo "Skipped! - Failed: 0, Passed: 0, Skipped: 1"' },
  'fails beside one that is not listed': { failed: [slow, other] },
  'took the runner with it': { first: `echo 'The active test run was aborted.'; ${summary(1, 3)}` },
  'stands on a list with a forbidden line': { listed: [slow, racing] },
}))
  test(`a listed test that ${how} fails the run`, () => assert.equal(dotnet({ listed: [slow], failed: [slow], ...run }).end[1], 1))

test('a walk passes alone only if it is listed', () => {
  assert.deepEqual(walks('').end, ['4 passed, 1 failed', 1])
  assert.deepEqual(walks('lists.walk.mjs  prints slowly').end, ['5 passed, 0 failed', 0])
})

test('a skipped test is shown with its reason', () => assert.match(dotnet({ skipped: [slow] }).said, /^ {2}SKIPPED Demo\.Tests\.Seats\.Slow: no data$/m))

for (const [line, fault] of [
  [`${racing}  slow`, /concurrency/],
  ['phone.walk.mjs  slow', /a kill/],
  ['Demo.Tests.SequencerKillTests.Slow  slow', /a kill/],
  ['Qingjian.SystemTests.BackupTests.Slow  slow', /a kill/],
  ['Demo.Tests.FailOverTests.Slow  slow', /fail-over/],
  ['Demo.Tests.OneRecordPerActTests.Counted  slow', /whole run/],
  ['Demo.Tests.Seats.Gone  slow', /no test/],
  [slow, /no reason/],
  [`${slow}  slow\n`.repeat(6), /more than 5/],
])
  test(`the list refuses ${line.split('\n')[0]}: ${fault.source}`, () =>
    assert.match(within({ 'tests/may-pass-alone.txt': line }, readList).faults.join(), fault))

test('the committed list has no forbidden line', () => assert.deepEqual(readList().faults, []))

test('a walk runs when its file or its title is named, or none is', () => {
  const runs = (file, words) => chosen(words).test(`${file} by keyboard`)
  assert.ok(runs('frame.walk.mjs', []) && runs('frame.walk.mjs', ['frame']) && runs('frame.walk.mjs', ['keyboard']) && !runs('opening.walk.mjs', ['frame']))
})

/** CI with 100 s, on parts that each take `takes` seconds and pass one test unless they are called "bad". */
const ci = (table, takes) => conclude(`mkdir -p .run/tests; step() { :; }
  parts() { case $1 in for-ci) printf '${table}' ;; command) echo "SECONDS=\\$((SECONDS + ${takes})); suite $3 test $3 != bad" ;; long-only) echo soak ;; esac; }
  ci_parts 100`, {})

test('CI runs what fits, goes on to smaller parts, and names the others above its one total', () => {
  const { said, end } = ci('checks 30 always\\nlarge 80\\nsmall 30\\nnext 30\\nlast 30\\n', 30)
  assert.deepEqual(end, ['3 passed, 0 failed', 0])
  assert.match(said, /NOT RUN for lack of time: \.\/test --part large last\n.*--long soak\n3 passed/)
})

test('on a slow machine CI runs fewer parts, but never fewer than those that it always runs', () =>
  assert.deepEqual(ci('checks 30 always\\nsweeps 30 always\\nsmall 1\\n', 60).end, ['2 passed, 0 failed', 0]))

test('a failed part fails CI, and the next one still runs', () => assert.deepEqual(ci('bad 10\\nsmall 10\\n', 10).end, ['1 passed, 1 failed', 1]))
