// What a start costs, in processor seconds of the program, on the released data of format 2 and beside an empty ASP.NET program. Linux only.
//   node bench/start.mjs [--runs=3] [program ...]
// A program is the executable Qingjian.Host of a build or of an unpacked package; without one, this build is taken. bench/Empty has to be built.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { env, freePort, inProject, ownBuild } from './program.mjs'

const { values, positionals } = parseArgs({ options: { runs: { type: 'string', default: '3' }, port: { type: 'string' } }, allowPositionals: true })
const programs = positionals.length > 0 ? positionals : [ownBuild]
const twoMinutes = 120_000
const ticksPerSecond = Number(execFileSync('getconf', ['CLK_TCK']))
const pages = Number(values.port ?? (await freePort()))
const gateway = values.port ? pages + 1 : await freePort()

function start(program, settings = []) {
  const child = spawn(program, [`--Urls=http://127.0.0.1:${pages}`, ...settings], { env, stdio: ['ignore', 'ignore', 'inherit'] })
  const [began, ended] = [performance.now(), once(child, 'exit')]
  const spent = () => {
    const fields = readFileSync(`/proc/${child.pid}/stat`, 'utf8').split(') ')[1].split(' ')
    return (Number(fields[11]) + Number(fields[12])) / ticksPerSecond
  }
  return {
    async spentUntil(answered) {
      while (!(await answered().catch(() => false))) {
        if (child.exitCode !== null || child.signalCode !== null) throw new Error(`${program} ended before it answered.`)
        await sleep(50)
      }
      return spent()
    },
    spentInTwoMinutes: () => sleep(Math.max(0, began + twoMinutes - performance.now())).then(spent),
    stop: () => (child.kill(), ended),
  }
}

// A real-time value of a logger of the demo city, which is answered only once it is stored.
function packet() {
  const now = new Date(Date.now() + 8 * 3600_000).toISOString().replace(/\D/g, '')
  const body = `QN=${now};ST=31;CN=2011;PW=123456;MN=010000A8900016F061100101;Flag=5;CP=&&DataTime=${now.slice(0, 14)};a21026-Rtd=12.5,a21026-Flag=N&&`
  let crc = 0xffff
  for (const byte of Buffer.from(body)) {
    crc = (crc >> 8) ^ byte
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >> 1) ^ 0xa001 : crc >> 1
  }
  return `##${String(body.length).padStart(4, '0')}${body}${crc.toString(16).toUpperCase().padStart(4, '0')}\r\n`
}

async function loggerAnswered() {
  const line = connect(gateway, '127.0.0.1')
  try {
    line.write(packet())
    const [answer] = await once(line, 'data', { signal: AbortSignal.timeout(twoMinutes) })
    return answer.includes('CN=9014')
  } finally {
    line.destroy()
  }
}

const statusOf = (path) => fetch(`http://127.0.0.1:${pages}${path}`).then(async (answer) => (await answer.arrayBuffer(), answer.status))
// What the sign-in page asks first, of a program that says it is ready.
const pagesAnswered = async () => [200, 401].includes(await statusOf('/api/session')) && (await statusOf('/health/ready')) === 200

async function measure(program, folder, whole) {
  const run = start(program, [`--Storage:Folder=${folder}`, '--Gateway:Address=127.0.0.1', `--Gateway:Port=${gateway}`])
  try {
    const [loggers, answered] = await Promise.all([run.spentUntil(loggerAnswered), run.spentUntil(pagesAnswered)])
    return { loggers, pages: answered, all: whole ? await run.spentInTwoMinutes() : undefined }
  } finally {
    await run.stop()
  }
}

const said = (seconds) => `${seconds.map((each) => each.toFixed(1)).join(', ')} s`
const empty = []
for (let n = 0; n < values.runs; n++) {
  const run = start(inProject('bench/Empty/bin/Release/Empty'))
  empty.push(await run.spentUntil(async () => (await statusOf('/')) === 200))
  await run.stop()
}
console.log(`empty ASP.NET program: answers after ${said(empty)}`)

for (const program of programs) {
  const folder = mkdtempSync(join(tmpdir(), 'qingjian-start-'))
  try {
    execFileSync('tar', ['-xzf', inProject('tests/released/2/sqlite.tar.gz'), '-C', folder])
    const upgrade = await measure(program, folder, true)
    console.log(`${program}\n  upgrade start: loggers ${said([upgrade.loggers])}, pages ${said([upgrade.pages])}, first two minutes ${said([upgrade.all])}`)
    // Only the first of the later starts is watched for two minutes.
    const later = []
    for (let n = 0; n < values.runs; n++) later.push(await measure(program, folder, n === 0))
    const of = (part) => said(later.map((each) => each[part]))
    console.log(`  later starts: loggers ${of('loggers')}; pages ${of('pages')}; first two minutes ${said([later[0].all])}`)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
