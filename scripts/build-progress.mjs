// Reads the output of `dotnet build -v m`, and shows each project that was compiled with the time that is left. Of a failed build it shows the errors.
//   node scripts/build-progress.mjs SOLUTION SECONDS-SO-FAR
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { createInterface } from 'node:readline'

const [solution, before] = process.argv.slice(2)
const began = Date.now()

/** Megabytes of source of each project that the solution needs, by its name. */
const sizes = new Map()
function measure(project) {
  const [name, folder] = [basename(project, '.csproj'), dirname(project)]
  if (sizes.has(name)) return
  const sources = readdirSync(folder, { recursive: true }).filter(file => /^(?!bin\/|obj\/).*\.cs$/.test(file))
  sizes.set(name, sources.reduce((sum, file) => sum + statSync(join(folder, file)).size, 0) / 1e6)
  for (const [, other] of readFileSync(project, 'utf8').matchAll(/<ProjectReference Include="([^"]+)"/g)) measure(join(folder, other))
}
for (const [, project] of readFileSync(solution, 'utf8').matchAll(/"([^"]+\.csproj)"/g)) measure(project)

// Seconds for a megabyte on two cores. It counts as much as three measured megabytes, because the compiler is slow while it warms up.
const usual = { seconds: 6.5, weight: 3 }
let left = [...sizes.values()].reduce((sum, size) => sum + size)
let [compiled, since, built] = [0, began, 0]
const said = []

for await (const line of createInterface({ input: process.stdin })) {
  said.push(line)
  const [, name, assembly] = /^\s+(\S+) -> (.+\.dll)$/.exec(line) ?? []
  if (!sizes.has(name)) continue
  left -= sizes.get(name)
  built++
  if (statSync(assembly).mtimeMs < began) continue
  // The time before the first project is mostly that of fetching packages.
  if (compiled === 0) since = Date.now()
  compiled += sizes.get(name)
  const pace = ((Date.now() - since) / 1000 + usual.seconds * usual.weight) / (compiled + usual.weight)
  const at = String(Number(before) + Math.round((Date.now() - began) / 1000)).padStart(3)
  const rest = built < sizes.size ? `, about ${Math.max(5, Math.round(left * pace / 5) * 5)} s of compiling left` : ''
  console.log(`[${at}s]   ${name} (${built} of ${sizes.size})${rest}`)
}

if (built < sizes.size || said.some(line => /: error /.test(line))) {
  console.error([...new Set(said.filter(line => line.trim() && !/ -> |^\s+Restored /.test(line)))].join('\n'))
  process.exitCode = 1
}
