// Starts a program as the service does, and reads what it costs. Linux only.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'

export const inProject = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url))

const ticksPerSecond = Number(execFileSync('getconf', ['CLK_TCK']))
// The environment of the service, and nothing that tunes .NET besides.
export const env = Object.fromEntries([
  ...Object.entries(process.env).filter(([name]) => /^(PATH|HOME|DOTNET_ROOT.*)$/.test(name)),
  ...[...readFileSync(inProject('scripts/debian/qingjian.service'), 'utf8').matchAll(/^Environment=(\w+)=(.*)$/gm)].map((line) => line.slice(1)),
])

export async function freePort() {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address()
  await new Promise((closed) => server.close(closed))
  return port
}

/** Runs the work beside the program, which is stopped afterwards. */
export async function whileRunning(program, settings, work) {
  const origin = `http://127.0.0.1:${await freePort()}`
  const child = spawn(program, [`--Urls=${origin}`, ...settings], { env, stdio: ['ignore', 'ignore', 'inherit'] })
  const [began, ended] = [performance.now(), once(child, 'exit')]
  const read = (file) => readFileSync(`/proc/${child.pid}/${file}`, 'utf8')
  const seconds = () => (performance.now() - began) / 1000
  try {
    return await work({
      origin,
      seconds,
      megabytes: (kind = 'VmRSS') => new RegExp(`${kind}:\\s+(\\d+)`).exec(read('status'))[1] / 1024,
      processorSeconds() {
        const [user, system] = read('stat').split(') ')[1].split(' ').slice(11).map(Number)
        return (user + system) / ticksPerSecond
      },
      async secondsUntil(answered) {
        while (!(await answered().catch(() => false))) {
          if (child.exitCode !== null || child.signalCode !== null) throw new Error(`${program} ended before it answered.`)
          await sleep(50)
        }
        return seconds()
      },
    })
  } finally {
    child.kill()
    await ended
  }
}
