import { mount, RouterLinkStub } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { expect, it } from 'vitest'
import type { Item } from './rows'
import WorkRow from './WorkRow.vue'

const itemOf = (id: string) => ({
  id, path: `/orders/${id}`, title: `${id}厂`, kind: '督办单', step: '核实', from: '', arrivedAt: '2026-03-02T01:00:00Z', others: [],
}) as unknown as Item

function show(ids: string[]) {
  const row = { key: 'row', items: ids.map(itemOf), lead: '数据缺失', about: '', word: '核实', path: '/orders' }
  return mount(WorkRow, { props: { row, shows: 'step' }, global: { plugins: [createPinia()], stubs: { RouterLink: RouterLinkStub } } })
}
const linksOf = (row: ReturnType<typeof show>) => row.findAllComponents(RouterLinkStub).map(link => link.props('to'))

it('links a row of one item to that item', () => {
  const row = show(['a'])
  expect(linksOf(row)).toEqual(['/orders/a'])
  expect(row.text()).not.toContain('逐件查看')
  row.unmount()
})

it.each([{ ids: ['a', 'b'] }, { ids: ['a', 'b', 'c'] }])('unfolds a row of $ids.length items into a link to each', async ({ ids }) => {
  const row = show(ids)
  expect(linksOf(row)).toEqual([])
  await row.get('button.what').trigger('click')
  expect(linksOf(row)).toEqual(ids.map(id => `/orders/${id}`))
  await row.get('button.as-link').trigger('click')
  expect(linksOf(row)).toEqual([])
  row.unmount()
})
