import { expect, it } from 'vitest'
import { gapsOf, unapproved, type Unit } from './sheet'

it('lists the parts that stay vacant after the head has approved, first those that block every case', () => {
  const part = (missing: number, whys: string[], onlyLarge = false) => ({ missing, onlyLarge, holders: whys.map(why => ({ why })) })
  const parts = [part(1, [], true), part(0, []), part(1, [unapproved]), part(2, [unapproved, '证件已过期'])]
  expect(gapsOf({ parts } as unknown as Unit)).toEqual([parts[3], parts[0]])
})
