import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { carriedOver, type Row } from './batch'
import ImportRows from './ImportRows.vue'

const plain: Row = {
  number: 2, sheet: null, changes: null, cells: [], faults: [], notes: [], stored: [], doubts: [], outcome: 'added', toCheck: true, effect: null,
}
const row = (number: number, industry: string, ...own: string[]): Row => ({
  ...plain, number, outcome: 'refused', cells: ['某市', industry], faults: [{ column: 0, message: '没有这个区划。' }],
  notes: [{ column: 0, message: '只写到某市。' }, { column: 1, message: `“${industry}”是大类。` }, ...own.map(message => ({ column: 1, message }))],
})
const doubt = { column: 0, typed: '铬', options: ['总铬', '六价铬'], why: '两种都有。', chosen: null }

it('says a remark of many rows once with its count, and leaves faults and rare remarks in their rows', () => {
  const shown = mount(ImportRows, { props: { columns: ['区划', '行业'], rows: [row(2, '化工'), row(3, '电力', '请核对。'), row(4, '造纸')] } })
  expect(shown.findAll('.common li').map(line => line.text())).toEqual(['3 行区划：只写到某市。', '3 行行业：所填内容是大类。'])
  expect(shown.findAll('td .note').map(line => line.text())).toEqual(['行业：请核对。'])
  expect(shown.findAll('td.wrong')).toHaveLength(3)
  expect(shown.findAll('td .why')).toHaveLength(3)
})

it('shows what will be stored above what the file says, also in a column that the file leaves empty, and guesses no open word', () => {
  const stored = [{ column: 1, value: '6～9', why: '被当成了日期。' }, { column: 2, value: '超标', why: null }]
  const waiting: Row = { ...plain, outcome: 'waiting', cells: ['铬', '6月9日', ''], stored, doubts: [doubt], faults: [{ column: 0, message: '请选定。' }] }
  const shown = mount(ImportRows, { props: { columns: ['项目', '限值', '结论'], rows: [waiting] } })
  expect(shown.findAll('td.cell').map(cell => [cell.get('b').text(), cell.get('small').text()]))
    .toEqual([['待您确认', '原表：铬'], ['6～9', '原表：6月9日'], ['超标', '原表：空']])
  expect(shown.findAll('td.reasons p').map(line => line.text())).toEqual(['项目：两种都有。', '限值：被当成了日期。'])
})

it('moves a column that is asked about behind the first', () => {
  const waiting: Row = { ...plain, outcome: 'waiting', cells: ['甲厂', '0.1', '铬'], doubts: [{ ...doubt, column: 2 }] }
  const shown = mount(ImportRows, { props: { columns: ['企业', '结果', '项目'], rows: [waiting] } })
  expect(shown.findAll('th').map(head => head.text()).slice(1, 4)).toEqual(['企业', '项目', '结果'])
})

it('carries an answer into the next upload only where the question is the same', () => {
  const asked = { ...doubt, rows: 1, waiting: 1, remembered: false }
  const before = [{ ...asked, chosen: '总铬' }]
  expect(carriedOver(before, [asked]).map(answer => answer.chosen)).toEqual(['总铬'])
  expect(carriedOver(before, [{ ...asked, options: ['总铬', '三价铬'] }])).toEqual([])
})
