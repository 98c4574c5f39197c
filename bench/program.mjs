// For the benchmarks that start the program.
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { fileURLToPath } from 'node:url'

export const inProject = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url))
export const ownBuild = inProject('src/Qingjian.Host/bin/Release/Qingjian.Host')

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
