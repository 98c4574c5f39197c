import { expect, it } from 'vitest'
import { firstTable } from './tables'

it('begins with no table where it could be that of water or of air', () => {
  const [air, water, any] = [{ id: 'air', element: 'air' }, { id: 'water', element: 'water' }, { id: 'any', element: null }]
  expect([[air, water, any], [water, any], [any, air, water], []].map(firstTable)).toEqual(['', 'water', 'any', ''])
})

it('begins with none of several sheets for one tier', () => {
  const [one, other] = [{ id: 'one', ofTier: true }, { id: 'other', ofTier: true }]
  expect([[one], [one, other]].map(firstTable)).toEqual(['one', ''])
})
