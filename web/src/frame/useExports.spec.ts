import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { effectScope } from 'vue'
import { downloadList } from '@/api/client'
import { useExports } from './useExports'

vi.mock('@/ui/feedback', () => ({ perform: (work: () => Promise<unknown>) => work(), showPending: () => {} }))

let listed: { id: string, state: string }[] | undefined
let fetched: string[]
let scope = effectScope()
const json = (body: unknown, status = 200) => new Response(JSON.stringify(body), { status, headers: { 'Content-Type': 'application/json' } })

function answer(request: Request) {
  const path = new URL(request.url).pathname
  if (path === '/api/my/exports') return listed ? json(listed) : json({}, 503)
  if (path === '/api/cases/export' && request.headers.get('Prefer') === 'respond-async') return json({ id: 'new', state: 'running' }, 202)
  fetched.push(path)
  return new Response('a,b')
}

beforeEach(() => {
  fetched = []
  scope = effectScope()
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  vi.stubGlobal('fetch', (request: Request) => Promise.resolve(answer(request)))
  URL.createObjectURL = () => '#'
})
afterEach(() => {
  scope.stop()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('saves a quick export at once', async () => {
  listed = []
  const mine = scope.run(useExports)!
  await downloadList('/api/clues', {})
  expect([fetched, mine.open.value]).toEqual([['/api/clues/export'], false])
})

it('follows a long export through an outage, and saves only the one that was begun here', async () => {
  listed = undefined
  const mine = scope.run(useExports)!
  await downloadList('/api/cases', {})
  await vi.advanceTimersByTimeAsync(3000)
  expect([fetched, mine.open.value, mine.running.value.length]).toEqual([[], true, 1])
  listed = [{ id: 'new', state: 'ready' }, { id: 'old', state: 'ready' }]
  await vi.advanceTimersByTimeAsync(3000)
  expect([fetched, mine.open.value]).toEqual([['/api/my/exports/new/file'], false])
})

it('opens the list when an export fails', async () => {
  listed = [{ id: 'new', state: 'running' }]
  const mine = scope.run(useExports)!
  await downloadList('/api/cases', {})
  mine.open.value = false
  listed = [{ id: 'new', state: 'failed' }]
  await vi.advanceTimersByTimeAsync(3000)
  expect([fetched, mine.open.value]).toEqual([[], true])
})
