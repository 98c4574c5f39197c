import { expect, it } from 'vitest'
import { linesOf, lookAt, marksOf } from './drawn'
import { ageText, lateText, metresText, placeText, type Fence, type PersonTrack } from './outing'

const point = (at: number, longitude = 110, latitude = 0) => ({ at, longitude, latitude })
const person = (name: string, lines: object[][], doubted: object[] = []) => ({ personId: name, name, track: { lines, doubted } }) as unknown as PersonTrack

it('says how far and how long ago, and calls a message late from two minutes on', () => {
  expect([14, 994, 995, 1260].map(metresText)).toEqual(['10 米', '990 米', '1.0 公里', '1.3 公里'])
  expect([59_999, 60_000].map(now => ageText(0, now))).toEqual(['刚刚', '1 分钟前'])
  const place = (beyondFence: number | null) => placeText({ point: point(0), beyondFence } as unknown as Parameters<typeof placeText>[0], 0)
  expect([null, 0, 50].map(place)).toEqual(['刚刚有位置', '刚刚在围栏内', '刚刚距围栏 50 米'])
  const late = (receivedAt: number) => lateText({ writtenAt: 0, receivedAt } as unknown as Parameters<typeof lateText>[0])
  expect([119_999, 120_000].map(late)).toEqual(['', '1970年1月1日 08:02 送达'])
})

it('draws no line across a gap, and marks where a track breaks off and goes on', () => {
  const broken = person('甲', [[point(1), point(2)], [point(3)], [point(4), point(5)]], [{ point: point(6), why: 'jump' }])
  expect(linesOf([broken, person('乙', [[point(1), point(2)]])]).map(line => [line.name, line.strong])).toEqual([['甲', true], ['甲', true], ['乙', false]])
  expect(marksOf([broken])).toMatchObject([
    { id: '甲 1', sign: '起' }, { id: '甲 2', sign: '断' }, { id: '甲 3', sign: '续' }, { id: '甲 4', sign: '续' }, { id: '甲 6', sign: '跳' },
  ])
})

it('looks at the middle of track and fence, one level further out for twice the width', () => {
  const [near, far] = [110.1, 110.2].map(east => lookAt([person('甲', [[point(1, east), point(2)]])]).split(',').map(Number))
  expect([near![0], far![0]]).toEqual([110.05, 110.1])
  expect(near![2]! - far![2]!).toBeCloseTo(1)
  expect(lookAt([], { longitude: 109, latitude: 33, metres: 200 } as Fence)).toMatch(/^109.0000,33.0000,/)
  expect(lookAt([])).toBe('')
})
