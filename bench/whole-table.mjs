// Prints the main figures of some logs of bench/whole side by side, in seconds.
import { readFileSync } from 'node:fs'
import { basename } from 'node:path'

// Each figure is the greatest number that its pattern finds in its stage.
const figures = [
  ['a colleague\'s change shows, p95', 3, 'crowd', /^a colleague.* p95 (\d+) (ms)/gm],
  ['the workbench in the crowd, p95', 0.3, 'crowd', /^page workbench.* p95 (\d+) (ms)/gm],
  ['the slowest list in the crowd, p95', 0.3, 'crowd', /^page (?:inbox|clues|tasks|cases|orders|sources|latest values):.* p95 (\d+) (ms)/gm],
  ['a search in the crowd, p95', 0.3, 'crowd', /^page search.* p95 (\d+) (ms)/gm],
  ['an act in the crowd, p95', 0.3, 'crowd', /^an act.* p95 (\d+) (ms)/gm],
  ['the slowest reading route', 2, 'ask', /^ *(\d+) (ms) +\d+ queries/gm],
  ['the slowest export of cases, inspections or recordings', 20, 'exports', /^ *(\d+) (ms) .*\/api\/(?:cases|inspections|recordings[\w/-]*)\/export/gm],
  ['an hour\'s recurring work', 10, 'day', /; work ([\d.]+) (s)/gm],
]

const logs = process.argv.slice(2).map(file => ({ name: basename(file, '.log'), stages: readFileSync(file, 'utf8').split(/^== /m) }))
const row = cells => console.log(`| ${cells.join(' | ')} |`)
row(['seconds', 'goal', ...logs.map(log => log.name)])
row(Array(logs.length + 2).fill('---'))
for (const [what, goal, stage, pattern] of figures) {
  row([what, goal, ...logs.map(log => {
    const text = log.stages.findLast(each => each.startsWith(stage)) ?? ''
    const found = [...text.matchAll(pattern)].map(([, value, unit]) => Number(value) / (unit === 'ms' ? 1000 : 1))
    const ended = !text.includes('not finished')
    if (found.length === 0) return ended ? 'not measured' : 'not finished'
    return (ended ? '' : 'at least ') + Math.max(...found).toFixed(2)
  })])
}
