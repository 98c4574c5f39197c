import { expect, it } from 'vitest'
import type { Schemas } from '@/api/served'
import { shares, sumsOf } from './shares'

it('divides fine and late fee into shares of whole fen that add up, of which only what is due is overdue', () => {
  const balance = { imposed: 1000, lateFee: 19.99, paid: 0.29, writtenOff: 10, cancelled: 200, outstanding: 809.7, notYetDue: 500, toRefund: 1.15 }
  const sums = sumsOf(balance as Schemas['FineBalance'])
  expect(sums).toEqual({ imposed: 100_000, lateFee: 1999, paid: 29, writtenOff: 1000, cancelled: 20_000, notYetDue: 50_000, overdue: 30_970, toRefund: 115 })
  expect(shares.reduce((all, { key }) => all + sums[key], 0)).toBe(101_999)
})
