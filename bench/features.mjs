// The time of every route, from the files that tests and benchmarks write when QINGJIAN_ROUTE_TIMES names one. Each file gets tables of its own.
//   node bench/features.mjs [--untimed] FILE...
// The routes come from the description of the interface, so those that nothing has called are counted, and with --untimed listed.
import { readFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { inProject } from './start/program.mjs'

const { values, positionals: files } = parseArgs({ options: { untimed: { type: 'boolean' } }, allowPositionals: true })

// The first that matches names the interface of a route.
const interfaces = Object.entries({
  'stable interface': { test: (route) => routes.get(route)['x-stable'] },
  'public site': / \/api\/public\//,
  'phone': / \/api\/(field|phone|outings|handbook)/,
  'imports': /import/,
  'exports': /export/,
  'papers': /paper|pdf|docx|dossier|print|stamp/,
  'pages, reading': /^GET /,
  'pages, changing': /./,
})
const interfaceOf = (route) => interfaces.find(([, pattern]) => pattern.test(route))[0]

// The server's patterns have constraints and closing slashes, which the description leaves out.
const nameOf = (method, pattern) => `${method.toUpperCase()} ${pattern.replace(/\{\**(\w+)[^}]*\}/g, '{$1}').replace(/\/$/, '')}`
const { paths } = JSON.parse(readFileSync(inProject('web/src/api/openapi.json'), 'utf8'))
const routes = new Map(Object.entries(paths).flatMap(([path, verbs]) => Object.entries(verbs).map(([verb, call]) => [nameOf(verb, path), call])))
const quantile = (sorted, share) => sorted[Math.floor((sorted.length - 1) * share)]

/** For each store the routes with their time in ms, the slowest first. It is the lower median of a route's calls, so that the first, which compiles, counts
 * only where it is alone. */
function readTimes(file) {
  const calls = readFileSync(file, 'utf8').trimEnd().split('\n').map((line) => line.split('\t'))
  return Object.entries(Object.groupBy(calls, ([store]) => store)).map(([store, ofStore]) => [
    store,
    Object.entries(Object.groupBy(ofStore, ([, method, pattern]) => nameOf(method, pattern)))
      .filter(([route]) => routes.has(route))
      .map(([route, lines]) => ({ route, calls: lines.length, ms: Math.round(quantile(lines.map((line) => line[3] / 1000).sort((a, b) => a - b), 0.5)) }))
      .sort((a, b) => b.ms - a.ms),
  ])
}

function summarise(name, timed) {
  const times = timed.filter(({ route }) => interfaceOf(route) === name).map(({ ms }) => ms).reverse()
  const all = [...routes.keys()].filter((route) => interfaceOf(route) === name).length
  return { 'routes': all, 'timed': times.length, 'median, ms': quantile(times, 0.5), 'p95, ms': quantile(times, 0.95), 'slowest, ms': times.at(-1) }
}

const untimed = new Set(routes.keys())
for (const file of files) {
  for (const [store, timed] of readTimes(file)) {
    console.log(`${file}, ${store}: ${timed.length} of ${routes.size} routes`)
    console.table(Object.fromEntries(interfaces.map(([name]) => [name, summarise(name, timed)])))
    console.table(timed.slice(0, 15))
    for (const { route } of timed) untimed.delete(route)
  }
}
console.log(`${untimed.size} routes were not timed.${values.untimed ? `\n${[...untimed].join('\n')}` : ''}`)
