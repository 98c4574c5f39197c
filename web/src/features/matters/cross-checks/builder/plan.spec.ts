import { expect, it } from 'vitest'
import { createPlan, createStep, needsTable, type Shape } from './plan'

it.each<[Shape, string]>([
  ['filter', 'tests'], ['missing', 'table joins'], ['present', 'table joins'], ['paired', 'table joins tests'], ['totals', 'joins tests'],
  ['earlier', 'joins tests order'], ['near', 'table'], ['far', 'table'], ['computed', 'value'],
])('begins a step of the shape %s with %s', (shape, parts) => {
  const { joins, tests, order, value } = createStep(createPlan(), shape)
  const has = { table: needsTable(shape), joins: joins.length, tests: tests.length, order, value: value.length }
  expect(Object.entries(has).filter(([, given]) => given).map(([part]) => part).join(' ')).toBe(parts)
})

it('numbers a step after the last, also where earlier ones were removed', () => {
  const first = createStep(createPlan(), 'filter')
  expect([first.id, createStep({ ...createPlan(), steps: [{ ...first, id: 4 }] }, 'filter').id]).toEqual([1, 5])
})
