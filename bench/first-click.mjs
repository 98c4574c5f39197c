// How long the first opening of each main page waits for the server after a start, beside the second. On the released data of format 3.
//   node bench/first-click.mjs [--after=0,60] [program ...]
// A program is the executable Qingjian.Host of a build or of an unpacked package. --after: seconds from its being ready until somebody signs in.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { env, freePort, inProject, ownBuild } from './program.mjs'

const { values, positionals } = parseArgs({ options: { after: { type: 'string', default: '0,60' } }, allowPositionals: true })
const origin = `http://127.0.0.1:${await freePort()}`
// The requests of a page go side by side. {id} is the first row of the last list.
const pages = {
  'workbench': ['session', 'menu', 'inbox/open', 'workbench/box', 'workbench/uncounted', 'tasks/week'],
  'cases': ['cases?page=1&size=20', 'case-labels/names'],
  'one case': ['cases/{id}', 'cases/{id}/choices', 'corrections/of/{id}'],
  'search': ['search?q=水泥&matters=false', 'search/matters?q=水泥', 'statutes/search?q=水泥'],
  'tasks': ['tasks?sort=-initiatedAt&page=1&size=20', 'tasks/stages', 'draws?size=50', 'campaigns?size=50'],
  'one task': ['tasks/{id}', 'corrections/of/{id}'],
  'clues': ['clues?sort=-registeredAt&page=1&size=20', 'clues/sources'],
  'one clue': ['clues/{id}', 'corrections/of/{id}'],
  'sources': ['sources?page=1&size=20', 'sources/tags'],
  'one source': ['sources/{id}'],
  'inbox': ['inbox?box=todo&page=1&size=20', 'inbox/counts?whole=true'],
  'overview': ['overview/today', 'overview/month', 'overview/areas', 'overview/stages', 'readings/latest?size=40'],
}

async function ask(path, cookie, body) {
  const headers = { cookie, origin, 'x-requested-with': 'qingjian', 'content-type': 'application/json' }
  const answer = await fetch(`${origin}/api/${path}`, { headers, method: body ? 'POST' : 'GET', body: JSON.stringify(body) })
  if (!answer.ok) throw new Error(`${path}: ${answer.status} ${await answer.text()}`)
  return answer
}

async function openAll(cookie) {
  const waits = {}
  let id
  for (const [name, paths] of Object.entries(pages)) {
    const began = performance.now()
    const [first] = await Promise.all(paths.map(async (path) => (await ask(path.replace('{id}', id), cookie)).json()))
    waits[name] = Math.round(performance.now() - began)
    id = first.items?.[0]?.id ?? id
  }
  return waits
}

async function whileRunning(program, folder, work) {
  const settings = [`--Urls=${origin}`, `--Storage:Folder=${folder}`, '--Gateway:Address=127.0.0.1', `--Gateway:Port=${await freePort()}`]
  const child = spawn(program, [...settings, '--Demo:Enabled=true'], { env, stdio: ['ignore', 'ignore', 'inherit'] })
  const ended = once(child, 'exit')
  try {
    while (!(await fetch(`${origin}/health/ready`).then((answer) => answer.ok, () => false))) {
      if (child.exitCode !== null || child.signalCode !== null) throw new Error(`${program} ended before it answered.`)
      await sleep(100)
    }
    return await work()
  } finally {
    child.kill()
    await ended
  }
}

const folder = mkdtempSync(join(tmpdir(), 'qingjian-first-click-'))
try {
  const programs = positionals.length > 0 ? positionals : [ownBuild]
  execFileSync('tar', ['-xzf', inProject('tests/released/3/sqlite.tar.gz'), '-C', folder])
  // The upgrade, and the jobs that are overdue since the data were saved.
  await whileRunning(programs[0], folder, () => sleep(60_000))
  for (const program of programs) {
    const table = {}
    for (const after of values.after.split(','))
      await whileRunning(program, folder, async () => {
        await sleep(after * 1000)
        const signedIn = await ask('session', '', { name: 'zhidui', password: 'Qingjian-Demo-2026' })
        const cookie = signedIn.headers.getSetCookie().map((each) => each.split(';')[0]).join('; ')
        table[`first, after ${after} s`] = await openAll(cookie)
        table.second = await openAll(cookie)
      })
    console.log(`${program}, milliseconds`)
    console.table(table)
  }
} finally {
  rmSync(folder, { recursive: true, force: true })
}
