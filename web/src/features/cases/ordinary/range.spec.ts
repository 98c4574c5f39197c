import { expect, it } from 'vitest'
import { rangeText, shortRange } from './range'

type Law = Parameters<typeof rangeText>[0]
const law = (fineMin: number | null, fineMax: number | null, fineBasis = 'yuan', more: Partial<Law> = {}): Law => ({ fineMin, fineMax, fineBasis, ...more })
const disposal = law(3, 5, 'times_of_disposal_cost', { fineBaseFloor: 200_000 })
const bounded = law(1, 3, 'times_of', { tier: { fine: { of: '货值', least: 20_000, most: 50_000 } } })

it.each<[Law, number | null, string]>([
  [law(100_000, 1_000_000), null, '100,000 至 1,000,000 元'],
  [law(null, 50_000), null, '0 至 50,000 元'],
  [law(5000, null), null, '5,000 元以上'],
  [law(5000, 5000), null, '5,000 元'],
  [law(null, null), null, '未规定罚款'],
  [law(1, 5, 'percent_of_total_investment'), null, '建设项目总投资额的 1–5%'],
  [law(1, 5, 'percent_of_total_investment'), 2_000_000, '20,000 至 100,000 元（建设项目总投资额的 1–5%）'],
  [disposal, 199_999, '600,000 至 1,000,000 元（所需处置费用的 3–5 倍）'],
  [disposal, 200_001, '600,003 至 1,000,005 元（所需处置费用的 3–5 倍）'],
  [bounded, 19_000, '20,000 至 50,000 元（货值的 1–3 倍）'],
  [law(5000, 5000, 'yuan_per', { tier: { fine: { of: '台' } } }), 3, '15,000 元（每台 5,000 元）'],
])('words the range of %j from a base of %s', (figures, counted, text) => {
  expect(rangeText(figures, counted)).toBe(text)
})

it('shortens a range to 万元 where its lower end reaches ten thousand', () => {
  expect([law(10_000, 200_000), law(9999, 20_000), law(null, 20_000), law(5000, 5000), law(5000, null), disposal].map(shortRange))
    .toEqual(['1～20 万元', '9,999～20,000 元', '2 万元以下', '5,000 元', '5,000 元以上', '所需处置费用的 3–5 倍'])
})
