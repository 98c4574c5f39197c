import { expect, it } from 'vitest'
import type { Violation } from '../ordinary/violations'
import { aboutDeviation } from './deviation'

it('shows the head both amounts, how far apart they lie, and why', () => {
  const assessment = { suggested: 200_000, confirmed: 150_000, tableTitle: '超标排放', paragraph: null, deviation: '已赔偿损害', byName: '秦雪峰' }
  const law = { chosen: { fineMin: 100_000, fineMax: 1_000_000, fineBasis: 'yuan' } }
  expect(aboutDeviation({ assessment, law } as unknown as Violation).slice(0, 4).map(([, text]) => text))
    .toEqual(['200,000 元', '150,000 元，少 50,000 元（25%）', '已赔偿损害（秦雪峰）', '100,000 至 1,000,000 元'])
})
