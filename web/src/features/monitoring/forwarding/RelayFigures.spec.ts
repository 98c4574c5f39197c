import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import type { Schemas } from '@/api/served'
import RelayFigures from './RelayFigures.vue'

type Figures = Schemas['ReadRelaysFigures']
const quiet: Figures = {
  line: 'flowing', lineSince: '2026-11-20T08:00:00+08:00', attended: true, waiting: 0, oldestAt: null, sent: 12_345, givenUp: 0, monitors: 7, curve: [],
}
const shown = (more: Partial<Figures>, running = true) =>
  mount(RelayFigures, { props: { figures: { ...quiet, ...more }, running }, global: { stubs: { SeriesChart: true } } })

it('shows each figure under its name, and since when the oldest packet waits', () => {
  const page = shown({ waiting: 3, givenUp: 2, oldestAt: '2026-11-21T14:05:00+08:00' })
  expect(page.findAll('.big').map(figure => figure.text())).toEqual(['3', '12,345', '2', '7'])
  expect(page.text()).toMatch(/最早的收于 (2026年)?11月21日 14:05/)
  expect(page.find('.fault').text()).toBe('2')
  expect(shown({}).text()).not.toContain('最早的收于')
  expect(shown({}).find('.fault').exists()).toBe(false)
})

it('tells the state of the line only while the relay runs and a program attends to it', () => {
  expect(shown({}).text()).toMatch(/畅通\s*自 (2026年)?11月20日 08:00/)
  expect(shown({ attended: false }).find('.state-tag.bad').text()).toBe('暂无正在转发的程序')
  expect(shown({}, false).text()).not.toContain('线路')
})

it('draws a curve from two points on', () => {
  const curve = [{ at: '1970-01-01T00:00:01Z', sent: 5, waiting: 1 }, { at: '1970-01-01T00:00:02Z', sent: 6, waiting: 0 }] as Figures['curve']
  expect(shown({ curve: curve.slice(1) }).text()).toContain('转发几分钟后')
  expect(shown({ curve }).findComponent({ name: 'SeriesChart' }).props('series')).toMatchObject([
    { name: '每5分钟发出', points: [[1000, 5], [2000, 6]] }, { name: '待发', points: [[1000, 1], [2000, 0]] },
  ])
})
