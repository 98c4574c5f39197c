// What people of the demo city ask, and how many milliseconds they wait for the server.
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

// The requests of a page go side by side. {id} is the first row of the last list.
const pages = {
  'home': ['session', 'menu', 'inbox/open', 'workbench/box', 'workbench/uncounted', 'tasks/week'],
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
const readers = ['zhidui', 'jiankong', 'fagui', 'jianguan', 'juzhang', 'qiye1', 'xitong', 'anquan', 'shenji']

/** Returns the function by which that person asks. */
export async function signIn(origin, name) {
  const headers = { origin, 'x-requested-with': 'qingjian', 'content-type': 'application/json' }
  const signedIn = await fetch(`${origin}/api/session`, { headers, method: 'POST', body: JSON.stringify({ name, password: 'Qingjian-Demo-2026' }) })
  if (!signedIn.ok) throw new Error(`${name} cannot sign in: ${await signedIn.text()}`)
  headers.cookie = signedIn.headers.getSetCookie().map((each) => each.split(';')[0]).join('; ')
  return async (path) => {
    const began = performance.now()
    const answer = await fetch(origin + path, { headers })
    const body = await answer.text()
    const wait = performance.now() - began
    const json = answer.headers.get('content-type')?.startsWith('application/json') ? JSON.parse(body) : undefined
    return { status: answer.status, wait, firstId: (json?.items ?? json)?.[0]?.id }
  }
}

export async function openMainPages(ask) {
  const waits = {}
  let id
  for (const [name, paths] of Object.entries(pages)) {
    const answers = await Promise.all(paths.map((path) => ask(`/api/${path.replace('{id}', id)}`)))
    // A released program may lack a route of today's page.
    if (answers.some((answer) => ![200, 404].includes(answer.status)))
      throw new Error(`The page "${name}" got ${answers.map((answer) => answer.status)}.`)
    waits[name] = Math.max(...answers.map((answer) => answer.wait))
    id = answers[0].firstId ?? id
  }
  return waits
}

/** Asks each reading route of the program's own description twice, as the first person who may. A route's id is the first row of the list above it. */
export async function askEveryRoute(program, origin) {
  const { paths } = JSON.parse(readFileSync(join(dirname(program), 'openapi.json'), 'utf8'))
  const people = []
  for (const name of readers) people.push(await signIn(origin, name))
  // The live route answers for as long as a page is open.
  const routes = Object.keys(paths).filter((route) => paths[route].get && route !== '/api/live').sort()
  const [firstIds, timed] = [{}, []]
  for (const route of routes) {
    const path = route.replace(/^(.*?)\/\{\w+\}/, (whole, list) => (firstIds[list] ? `${list}/${firstIds[list]}` : whole))
    if (path.includes('{')) continue
    for (const ask of people) {
      const { status, wait, firstId } = await ask(path)
      if (status === 403) continue
      firstIds[route] = firstId
      if (status === 200) timed.push({ route, first: wait, second: (await ask(path)).wait })
      break
    }
  }
  return { routes: routes.length, timed }
}
