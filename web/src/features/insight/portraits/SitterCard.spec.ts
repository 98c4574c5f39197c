import { mount, RouterLinkStub } from '@vue/test-utils'
import { expect, it } from 'vitest'
import type { Schemas } from '@/api/served'
import SitterCard from './SitterCard.vue'

function shown(percentiles: (number | null)[], partial = percentiles.every(one => one === null)) {
  const card = { key: 'park', name: '园区', about: '', tags: [], percentiles, partial } as Schemas['ListPortraitsCard']
  return mount(SitterCard, { props: { card, to: '/' }, global: { stubs: { RouterLink: RouterLinkStub } } })
}

it('draws no empty radar for one without peers, and says why', () => {
  const lone = shown([null, null, null])
  expect(lone.find('svg').exists()).toBe(false)
  expect(lone.text()).toContain('不作结论')
  expect(shown([10, null, 80]).find('svg').exists()).toBe(true)
})

it('says that nothing stands out only where enough of the days is on record', () => {
  expect([false, true].map(partial => shown([50, 50, 50], partial).text().includes('暂无突出的方面'))).toEqual([true, false])
})
