import { expect, it } from 'vitest'
import { above, exact, minus, over, rounded, shown, times, type Typed } from './exact'

const of = (typed: Typed) => exact(typed)!

it('reads what people type, and no sign or exponent', () => {
  expect([' １２。５ ', '.5', '7.', 1e-7].map(typed => shown(of(typed)))).toEqual(['12.5', '0.5', '7', '0.0000001'])
  expect(['', '.', '-1', '1e3', '1,000'].filter(typed => exact(typed))).toEqual([])
})

it('calculates without the errors of binary fractions', () => {
  const tripled = times(of(0.1), of(3))
  expect([above(tripled, of(0.3)), above(of(0.3), tripled), above(of('0.3000000000000000001'), tripled)]).toEqual([false, false, true])
  expect(shown(over(minus(of(1.1), of(1)), of(0.4)))).toBe('0.25')
})

// GB/T 8170: an exact half goes to the even digit, and a negative number is rounded by its amount.
it.each<[string, number, number]>([['1.050', 1, 1], ['0.35', 1, 0.4], ['10.5002', 0, 11], ['12.1498', 1, 12.1], ['0.0365', 3, 0.036]])(
  'rounds %s to %i places as %f', (typed, places, result) => {
    expect([rounded(of(typed), places), rounded(minus(of(0), of(typed)), places)]).toEqual([result, -result])
  })
