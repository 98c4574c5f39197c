import { expect, it } from 'vitest'
import { firstTable } from './tables'

it('begins with no table where it could be that of water or of air', () => {
  const [air, water, any] = [{ id: 'air', element: 'air' }, { id: 'water', element: 'water' }, { id: 'any', element: null }]
  expect([[air, water, any], [water, any], [any, air, water], []].map(firstTable)).toEqual(['', 'water', 'any', ''])
})
