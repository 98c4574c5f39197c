import { expect, it } from 'vitest'
import { piecesOf, shadesOf, unmeasured } from './shades'

const track = (...values: (number | null)[]) =>
  ({ threshold: 100, points: values.map((value, longitude) => ({ longitude, latitude: 0, value })) }) as unknown as Parameters<typeof shadesOf>[0]

it('divides what lies above the threshold into three equal steps', () => {
  expect(shadesOf(track(50, null, 400)).map(shade => shade.word)).toEqual(['≤ 100', '> 100', '> 200', '> 300'])
  expect(shadesOf(track(50, 100))).toHaveLength(1)
})

it('joins each piece to the one before, and draws the high ones last', () => {
  const driven = track(50, 100, 400, null, 101)
  const shades = shadesOf(driven)
  expect(piecesOf(driven, shades).map(piece => [piece.colour, piece.corners.map(corner => corner[0])])).toEqual([
    [unmeasured, [2, 3]], [shades[0]!.colour, [0, 1]], [shades[1]!.colour, [3, 4]], [shades[3]!.colour, [1, 2]],
  ])
})
