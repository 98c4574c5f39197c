import type { Schemas } from '@/api/served'
import type { MapLine } from '@/ui/map/points'
import { numberText } from '@/ui/format'

type Track = Schemas['ReadSurveyView']
export interface Shade { above: number, colour: string, word: string }

/** To three significant digits. */
export const valueText = (value: number) => numberText(Number(value.toPrecision(3)), 6)

/** The colours of a track in ascending order: normal values, then three equal steps from the hot spot threshold to the peak. */
export function shadesOf({ points, threshold }: Track): Shade[] {
  const step = (points.reduce((peak, point) => Math.max(peak, point.value ?? peak), threshold) - threshold) / 3
  const high = step > 0 ? ['#e0b400', '#e0701a', '#a61c2e'] : []
  return [
    { above: -Infinity, colour: '#5aa58f', word: `≤ ${valueText(threshold)}` },
    ...high.map((colour, at) => ({ above: threshold + at * step, colour, word: `> ${valueText(threshold + at * step)}` })),
  ]
}

export const unmeasured = '#b9c0bc'

/** The track in pieces of one colour; the high ones come last, so that a second pass does not cover them. */
export function piecesOf({ points }: Track, shades: readonly Shade[]): MapLine[] {
  const pieces: { shade: number, corners: [number, number][] }[] = []
  for (const { longitude, latitude, value } of points) {
    const shade = value === null ? -1 : shades.filter(one => value > one.above).length - 1
    const last = pieces[pieces.length - 1]
    if (last?.shade === shade) last.corners.push([longitude, latitude])
    else pieces.push({ shade, corners: [...last?.corners.slice(-1) ?? [], [longitude, latitude]] })
  }
  return pieces.sort((a, b) => a.shade - b.shade)
    .map(({ shade, corners }) => ({ name: '', corners, strong: true, colour: shades[shade]?.colour ?? unmeasured }))
}
