import { expect, it } from 'vitest'
import { byQuarter, situation } from './progress'

const lines = [{ name: '商州', quarters: [1, 2, 3, 4] }, { name: '洛南', quarters: [10, 20, 30, 40] }]
const made = [{ sent: [0, 1, 0, 0], done: [1, 1, 0, 0] }, { sent: [0, 2, 0, 0], done: [9, 5, 0, 0] }]

it('adds the counties by quarter, and does not call a dispatched visit done', () => {
  expect(byQuarter(lines, made)[1]).toEqual({ name: '二季度', planned: 22, sent: 3, done: 6 })
  expect(situation(lines, undefined)).toBe('计划检查 110 家次')
  expect(situation(lines, made)).toContain('已检查 16 家次，另有 3 家次已派发')
  expect(situation(lines, [])).toContain('已检查 0 家次（')
})
