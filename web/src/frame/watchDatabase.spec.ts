import { afterEach, expect, it, vi } from 'vitest'
import { watchDatabase } from './watchDatabase'

function shown(checks: { standby?: string, restored?: string }) {
  const ask = vi.fn(() => Promise.resolve({ json: () => Promise.resolve({ checks }) }))
  vi.useFakeTimers().stubGlobal('fetch', ask)
  watchDatabase()
  return ask
}

afterEach(() => {
  vi.useRealTimers().unstubAllGlobals()
})

it('stands for as long as the database cannot commit', async () => {
  const checks = { standby: 'unhealthy' }
  shown(checks)
  await vi.advanceTimersByTimeAsync(1)
  expect(document.body.textContent).toContain('无同步备库')
  checks.standby = 'healthy'
  await vi.advanceTimersByTimeAsync(15_000)
  // Other files of tests share the page, and may have left their own text on it.
  expect(document.body.textContent).not.toContain('无同步备库')
})

it('says that a restored copy only reads, until it is confirmed', async () => {
  const checks: { restored?: string } = { restored: 'degraded' }
  shown(checks)
  await vi.advanceTimersByTimeAsync(1)
  expect(document.body.textContent).toContain('只读副本')
  delete checks.restored
  await vi.advanceTimersByTimeAsync(15_000)
  expect(document.body.textContent).not.toContain('只读副本')
})

it('asks a server that works alone once, and says nothing', async () => {
  const ask = shown({})
  await vi.advanceTimersByTimeAsync(60_000)
  expect(document.body.textContent).not.toContain('无同步备库')
  expect(ask).toHaveBeenCalledOnce()
})
