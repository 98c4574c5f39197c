import { flushPromises, mount } from '@vue/test-utils'
import ElementPlus from 'element-plus'
import { describe, expect, it, vi } from 'vitest'
import { defineComponent, h, ref } from 'vue'
import type { Schemas } from '@/api/served'
import ResultRows from './ResultRows.vue'

const offers = [
  { typed: '铬', name: '总铬', unit: 'mg/L', limit: '1.0', source: 'GB 21900-2008 表2', converts: false },
  { typed: '某物', name: '某物', unit: null, limit: null, source: null, converts: false },
]
vi.mock('@/api/client', () => ({
  get: (_: string, { wanted }: { wanted: string }) =>
    Promise.resolve({ wanted: offers.filter(offer => wanted.includes(offer.typed)), limited: [], noiseStandards: [], lastNoise: null }),
}))

async function mountRows(given: Schemas['ResultRow'][]) {
  const rows = ref(given)
  const form = defineComponent(() => () =>
    h(ResultRows, { 'modelValue': rows.value, 'onUpdate:modelValue': (now: Schemas['ResultRow'][]) => { rows.value = now }, 'wanted': '铬、某物' }))
  const page = mount(form, { global: { plugins: [ElementPlus] } })
  await flushPromises()
  return { page, rows }
}

describe('the rows of a result', () => {
  it('begin with the factors of the sample, and ask only for their values', async () => {
    const { page, rows } = await mountRows([])
    expect(page.text()).toContain('限值 1.0 mg/L（GB 21900-2008 表2）')
    expect(page.text()).toContain('因子表中无该项目')
    expect(page.get<HTMLInputElement>('[aria-label="铬的单位"]').element.value).toBe('mg/L')
    await page.get('[aria-label="铬的结果"]').setValue('3.40')
    expect(rows.value).toEqual([{ factor: '铬', value: '3.40' }, { factor: '某物', value: '' }])
  })

  it('keep the rows of a report that is corrected', async () => {
    const { page, rows } = await mountRows([{ factor: '铬', value: '900', unit: 'ug/L' }])
    expect(rows.value).toHaveLength(1)
    expect(page.get<HTMLInputElement>('[aria-label="铬的单位"]').element.value).toBe('ug/L')
  })
})
