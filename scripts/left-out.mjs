// Says how many tests the quick run has left to the fuller runs. Theories whose rows are made at run time count once.
import { execFileSync } from 'node:child_process'
import { notQuick, quickWalk } from './part-table.mjs'

const linesOf = (program, args, options) => execFileSync(program, args, { encoding: 'utf8', maxBuffer: 1e8, ...options }).split('\n')

const ofProject = project =>
  linesOf('dotnet', ['test', `tests/${project}/bin/Release/${project}.dll`, '--list-tests', '--filter', notQuick])
    .filter(line => /^ {4}\S/.test(line)).length
const walks = linesOf('npm', ['run', '--silent', 'browser-test', '--', '--list'], { cwd: 'web', env: { ...process.env, QINGJIAN_URL: 'none', QINGJIAN_LONG: '1' } })
  .filter(line => /^\s+\[\S+\.walk\.mjs\]/.test(line) && !line.includes(`[${quickWalk}]`)).length
const [server, system] = ['Qingjian.Tests', 'Qingjian.SystemTests'].map(ofProject)

console.log(`LEFT to the fuller runs: ${server + system + walks} tests (${server} of the server, ${system} of the real program, ${walks} in the browser),`)
console.log('LEFT with the packages, analyzers, linter and type check. Run them with .ci/run or ./test --long; ./test --list names the parts.')
