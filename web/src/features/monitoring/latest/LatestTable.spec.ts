import { mount, RouterLinkStub } from '@vue/test-utils'
import { expect, it } from 'vitest'
import type { LatestRow } from './latest'
import LatestTable from './LatestTable.vue'

const bare: LatestRow = {
  id: 'o', code: 'DA001', name: '窑尾', enterpriseId: 'e', enterpriseName: '水泥厂', industryName: '', division: '611002', medium: 'air', state: 'normal',
  at: '2026-11-18T10:00:00+08:00', worst: null, values: [], curve: [], note: null, orderId: null,
}

it('tells an outlet without limits from one without data', () => {
  const rows: LatestRow[] = [bare, { ...bare, id: 'p', state: 'missing', at: null, note: '数采仪从未联网' }]
  const table = mount(LatestTable, {
    props: { rows, medium: 'air', curveOf: '', nameOf: String, fresh: new Set<string>() }, global: { stubs: { RouterLink: RouterLinkStub } },
  })
  expect(table.findAll('.why b').map(words => words.text())).toEqual(['有数据，无限值', '近期无数据'])
})
