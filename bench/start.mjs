// What a start costs in time and memory, and how long the first calls wait, on the released data of format 4. Linux only.
//   node bench/start.mjs [--runs=3] [program ...]
// A program is the executable Qingjian.Host of a build or of an unpacked package; without one, this build is taken. bench/Empty has to be built.
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { loggerAnswered } from './start/logger.mjs'
import { askEveryRoute, openMainPages, signIn } from './start/people.mjs'
import { freePort, inProject, whileRunning } from './start/program.mjs'

const { values, positionals } = parseArgs({ options: { runs: { type: 'string', default: '3' } }, allowPositionals: true })
const programs = positionals.length > 0 ? positionals : [inProject('src/Qingjian.Host/bin/Release/Qingjian.Host')]
const idleAfterSeconds = 65
const gateway = await freePort()

const answersAt = (address) => () => fetch(address).then(async (answer) => (await answer.arrayBuffer(), answer.ok))
const quantile = (figures, share) => figures.toSorted((a, b) => a - b)[Math.floor((figures.length - 1) * share)]
const rounded = (row) => Object.fromEntries(Object.entries(row).map(([name, value]) => [name, typeof value === 'number' ? Number(value.toPrecision(3)) : value]))

async function untilReady(run) {
  const [logger, ready] = await Promise.all([run.secondsUntil(() => loggerAnswered(gateway)), run.secondsUntil(answersAt(`${run.origin}/health/ready`))])
  return { 'a packet is answered, s': logger, 'ready, s': ready, 'processor until ready, s': run.processorSeconds() }
}

async function untilQuiet(run) {
  let before
  do {
    before = run.processorSeconds()
    await sleep(5000)
  } while (run.processorSeconds() - before > 0.5)
}

async function comeAtOnce(run) {
  const start = await untilReady(run)
  const ask = await signIn(run.origin, 'zhidui')
  const signedIn = run.seconds()
  const { home, ...others } = await openMainPages(ask)
  return {
    ...start,
    'first click at once, ms': home,
    'from the start to the first page, s': signedIn + home / 1000,
    'slowest other main page at once, ms': Math.max(...Object.values(others)),
  }
}

async function comeLater(program, run) {
  await untilReady(run)
  await sleep(idleAfterSeconds * 1000)
  const idle = { 'memory when idle, MB': run.megabytes(), 'of it mapped files': run.megabytes('RssFile'), 'processor until then, s': run.processorSeconds() }
  const waits = await openMainPages(await signIn(run.origin, 'zhidui'))
  const used = { 'slowest main page then, ms': Math.max(...Object.values(waits)), 'memory after the main pages, MB': run.megabytes() }
  const { routes, timed } = await askEveryRoute(program, run.origin)
  console.log(`${program}: ${timed.length} of ${routes} reading routes answered. The slowest, in ms:`)
  console.table(timed.toSorted((a, b) => b.first - a.first).slice(0, 12).map(rounded))
  const firsts = timed.map((each) => each.first)
  return {
    ...idle,
    ...used,
    'first call of a route, median, ms': quantile(firsts, 0.5),
    'first call of a route, p99, ms': quantile(firsts, 0.99),
    'routes whose first call takes over 300 ms': firsts.filter((wait) => wait > 300).length,
    'memory after all routes, MB': run.megabytes(),
  }
}

const empty = await whileRunning(inProject('bench/Empty/bin/Release/Empty'), [], async (run) => [await run.secondsUntil(answersAt(run.origin)), run.megabytes()])
console.log(`An empty ASP.NET program answers after ${empty[0].toFixed(1)} s, and holds ${empty[1].toFixed(0)} MB.`)

for (const program of programs) {
  const folder = mkdtempSync(join(tmpdir(), 'qingjian-start-'))
  const settings = [`--Storage:Folder=${folder}`, '--Gateway:Address=127.0.0.1', `--Gateway:Port=${gateway}`, '--Demo:Enabled=true']
  try {
    execFileSync('tar', ['-xzf', inProject('tests/released/4/sqlite.tar.gz'), '-C', folder])
    // The upgrade, and the jobs that are overdue since the data were saved.
    await whileRunning(program, settings, (run) => untilReady(run).then(() => untilQuiet(run)))
    const later = await whileRunning(program, settings, (run) => comeLater(program, run))
    const starts = []
    for (let n = 0; n < values.runs; n++) starts.push(await whileRunning(program, settings, comeAtOnce))
    const medians = Object.keys(starts[0]).map((name) => [name, quantile(starts.map((start) => start[name]), 0.5)])
    console.table(rounded({ ...Object.fromEntries(medians), ...later }))
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
