import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import type { Violation } from '../ordinary/violations'
import BothFines from './BothFines.vue'
import type { Side } from './laws'

const weighed = {
  reason: '初次违法', choices: [{ factorId: 'times', evidenceIds: ['report', 'gone', 'photo'] }, { factorId: 'other', evidenceIds: ['record'] }],
} as unknown as NonNullable<Violation['assessment']>
const evidence = new Map([['report', '监测报告'], ['photo', '照片'], ['record', '笔录']])
const side = (more: Partial<Side>) => ({ word: '旧法', range: { min: 100_000, max: 500_000 }, fine: 200_000, steps: [], applies: false, ...more }) as Side
const shown = (...sides: Side[]) => mount(BothFines, { props: { sides, weighed, evidence } })
const rowsOf = (...sides: Side[]) => shown(...sides).findAll('tbody tr').map(row => row.findAll('th, td').map(cell => cell.text()))
const step = (inCase: string, value: string) => ({ name: '超标倍数', inCase, value, factorId: 'times' })

it('sets range, position and fine of both laws side by side, and marks the law that applies', () => {
  const sides = [side({}), side({ word: '新法', range: { min: 0, max: 200_000 }, fine: 50_000, applies: true })]
  expect(rowsOf(...sides)).toEqual([
    ['法定下限', '', '100,000', '0'], ['法定上限', '', '500,000', '200,000'], ['在幅度中的位置', '初次违法', '25%', '25%'], ['罚款', '', '200,000', '50,000'],
  ])
  expect(shown(...sides).findAll('.applies').map(cell => cell.text())).toEqual(['新法', '0', '200,000', '25%', '50,000'])
})

it.each<[Partial<Side>, string]>([
  [{ fine: 100_000 }, '0%'], [{ fine: 500_000 }, '100%'], [{ fine: 99_000 }, '下限的 99%'], [{ fine: null }, '—'], [{ range: null }, '—'],
  [{ range: { min: 100_000, max: null } }, '—'], [{ range: { min: 200_000, max: 200_000 } }, '—'],
])('gives %j the position %s', (more, position) => {
  expect(rowsOf(side(more))[2]![2]).toBe(position)
})

it('follows the steps of a table only where both laws have as many, with the formula of the law that applies', () => {
  const [old, newer] = [side({ steps: [step('旧式', '30%')] }), side({ word: '新法', steps: [step('新式', '20%')] })]
  expect(rowsOf(old, { ...newer, applies: true })).toEqual([['超标倍数', '新式 监测报告、照片', '30%', '20%']])
  expect(rowsOf(old, newer)[0]![1]).toMatch(/^旧式/)
  expect(rowsOf(old, side({ word: '新法', fine: null }))[3]).toEqual(['罚款', '', '200,000', '—'])
})
