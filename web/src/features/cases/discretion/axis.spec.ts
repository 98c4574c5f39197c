import { expect, it } from 'vitest'
import { axisOf } from './axis'

it('has round ends around all amounts', () => {
  const axis = axisOf([137_500, 325_000])
  expect(axis.marks).toEqual([100_000, 150_000, 200_000, 250_000, 300_000, 350_000])
  expect(axis.at(225_000)).toBe(50)
})

it('has a length where all amounts are the same, or there are none', () => {
  expect(axisOf([100_000, 100_000]).at(100_000)).toBe(0)
  expect(axisOf([]).marks).toEqual([0, 1])
})
