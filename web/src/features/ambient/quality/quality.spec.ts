import { expect, it } from 'vitest'
import { gradesText, indexText, inkOn, issuedText, rangeText, type ForecastDay, type Wording } from '../forecasts/forecast'
import { airWord, figure, paint, purposeNote, waterText, type AirPlace, type Grade, type WaterVerdict } from './quality'

// The six colours of HJ 633, from green to maroon.
it('writes in white only on the two darkest colours of the index', () => {
  const colours = ['#00e400', '#ffff00', '#ff7e00', '#ff0000', '#99004c', '#7e0023']
  const inks = ['#000000', '#000000', '#000000', '#000000', '#ffffff', '#ffffff']
  expect([colours.map(inkOn), colours.map(colour => paint({ colour } as Grade).color)]).toEqual([inks, inks])
})

it('tells nought from no value, and incomplete data from none', () => {
  expect([figure(0), figure(null), figure(1.5, 2), figure(1.4, 0)]).toEqual(['0', '—', '1.50', '1'])
  const places = [{ now: { air: { grade: { name: '良' } } } }, { now: { air: { grade: null } } }, { now: null }] as unknown as AirPlace[]
  expect(places.map(airWord)).toEqual(['良', '数据不全', '暂无数据'])
})

it('names the polluting factors of a water before those that only decide its class', () => {
  const said = (polluting: string, ...deciding: string[]) =>
    waterText({ grade: { name: 'Ⅳ类' }, quality: '轻度污染', polluting, deciding } as unknown as WaterVerdict)
  expect([said('总磷', '氨氮'), said('', '氨氮', '总磷'), said('')]).toEqual(['Ⅳ类（轻度污染），主要污染指标：总磷', 'Ⅳ类（轻度污染），定类因子：氨氮、总磷', 'Ⅳ类（轻度污染）'])
})

it('leaves the site of another department out of the figure of its city', () => {
  expect(purposeNote({ department: '气象', purpose: 'city' })).toBe('气象部门，不计入地区')
  expect(purposeNote({ department: null, purpose: 'city' })).toBeUndefined()
  expect(purposeNote({ department: null, purpose: 'county' })).not.toContain('不计入')
})

it('words a forecast as a span only where its ends differ', () => {
  const [light, medium] = [{ level: 3, name: '轻度污染' }, { level: 4, name: '中度污染' }]
  const wordings = [
    { best: light, worst: medium, low: 130, high: 160 }, { best: light, worst: light, low: null, high: null },
  ] as unknown as Wording[]
  expect(wordings.map(one => [gradesText(one), indexText(one)])).toEqual([['轻度至中度污染', '130～160'], ['轻度污染', '']])
  const end = (level: number, index: number | null = null) => ({ index, grade: { level, name: `${level}类` } })
  const days = [[end(2, 62), end(3, 110)], [end(2), end(3)], [end(2), end(2)], [null, end(2)]].map(([best, worst]) => ({ best, worst }))
  expect((days as unknown as ForecastDay[]).map(rangeText)).toEqual(['AQI 62～110', '2类～3类', '', ''])
  expect(['00', '10'].map(hour => issuedText(`2020-11-21T${hour}:00:00+08:00`))).toEqual(['2020年11月21日', '2020年11月21日 10:00'])
})
