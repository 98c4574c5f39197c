import { expect, it } from 'vitest'
import { shortRegion } from './regions'

it('shortens the name of a division to its place', () => {
  const names = ['商州区', '泾县', '长阳土家族自治县', '彭水苗族土家族自治县', '东乡族自治县', '宁夏回族自治区']
  expect(names.map(shortRegion)).toEqual(['商州', '泾县', '长阳', '彭水', '东乡', '宁夏回族自治区'])
})
