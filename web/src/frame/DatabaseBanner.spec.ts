import { mount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import DatabaseBanner from './DatabaseBanner.vue'

function shown(checks: { standby?: string }) {
  const ask = vi.fn(() => Promise.resolve({ json: () => Promise.resolve({ checks }) }))
  vi.useFakeTimers().stubGlobal('fetch', ask)
  return { banner: mount(DatabaseBanner), ask }
}

afterEach(() => {
  vi.useRealTimers().unstubAllGlobals()
})

it('stands for as long as the database cannot commit', async () => {
  const checks = { standby: 'unhealthy' }
  const { banner } = shown(checks)
  await vi.advanceTimersByTimeAsync(1)
  expect(banner.text()).toContain('没有同步备库')
  checks.standby = 'healthy'
  await vi.advanceTimersByTimeAsync(15_000)
  expect(banner.text()).toBe('')
})

it('asks a server that works alone once, and says nothing', async () => {
  const { banner, ask } = shown({})
  await vi.advanceTimersByTimeAsync(60_000)
  expect([banner.text(), ask.mock.calls.length]).toEqual(['', 1])
})
