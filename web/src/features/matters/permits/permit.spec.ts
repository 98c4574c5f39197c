import { expect, it, vi } from 'vitest'
import { tonnes } from './permit'

vi.mock('@/ui/feedback', () => ({}))

it('shows some grams as more than nought', () => {
  expect([6.0374, 0.12345678, 0.00002, 0.0000001234, 0].map(tonnes)).toEqual(['6.04', '0.1235', '0.00002', '0.000000123', '0'])
})
