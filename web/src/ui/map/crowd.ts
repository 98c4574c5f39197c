import type { Tone } from '../tone'
import { toneColours, troubled } from './points'
import type { Metres } from './thin'

/** Many points, the gravest first: where each lies, and its colour. */
export interface Crowd { places: readonly Metres[], tones: readonly Tone[] }

/** Pixels of a picture as the canvas has them: red, green, blue and opacity, row after row from the north. */
export interface Picture { data: Uint8ClampedArray, width: number, height: number }

/** Dots shrink as more share the picture; those in trouble stay large enough to be found. In CSS pixels. */
function radiusOf(tone: Tone, inPicture: number) {
  const usual = inPicture < 3_000 ? 5 : inPicture < 12_000 ? 3 : 1.3
  return tone === 'bad' ? Math.max(usual + 2, 6) : troubled.includes(tone) ? Math.max(usual, 4) : usual
}

/** Red, green, blue and opacity as the one number that a pixel is in memory. */
const packPixel = (parts: number[]) => new Uint32Array(Uint8ClampedArray.from(parts).buffer)[0]!

/** The pixels of one dot around its middle; a large one has a white rim. */
function stampOf(tone: Tone, radius: number, pixelRatio: number) {
  const rim = radius >= 3 ? 0.75 : 0
  const [inner, outer] = [(radius - rim) * pixelRatio, (radius + rim) * pixelRatio]
  const colour = Number.parseInt(toneColours[tone].slice(1), 16)
  const pixels = []
  for (let down = -Math.floor(outer); down <= outer; down++) {
    for (let right = -Math.floor(outer); right <= outer; right++) {
      const distance = Math.hypot(right, down)
      if (distance > outer) continue
      const white = rim ? Math.min(1, Math.max(0, distance + 0.5 - inner)) : 0
      pixels.push({ right, down, colour: packPixel([...[16, 8, 0].map(shift => (colour >> shift & 255) * (1 - white) + 255 * white), 255]) })
    }
  }
  return pixels
}

/**
 * Paints every point that lies in the picture, the gravest on top. Pixel by pixel: circles of the canvas are slow without a graphics card.
 * @param extent West, south, east, north of the picture in metres.
 * @param pixelRatio Pixels of the picture in one CSS pixel.
 */
export function paint({ places, tones }: Crowd, { data, width, height }: Picture, extent: readonly number[], pixelRatio: number) {
  const [west = 0, south = 0, east = 0, north = 0] = extent
  const perMetre = width / (east - west)
  const isInside = (place: Metres) => place[0] >= west && place[0] <= east && place[1] >= south && place[1] <= north
  const count = places.filter(isInside).length
  const pixels = new Uint32Array(data.buffer)
  const stamps: Partial<Record<Tone, ReturnType<typeof stampOf>>> = {}
  for (let number = places.length - 1; number >= 0; number--) {
    const place = places[number]!
    if (!isInside(place)) continue
    const tone = tones[number]!
    const column = Math.floor((place[0] - west) * perMetre)
    const row = Math.floor((north - place[1]) * perMetre)
    for (const pixel of stamps[tone] ??= stampOf(tone, radiusOf(tone, count), pixelRatio)) {
      const x = column + pixel.right
      const y = row + pixel.down
      if (x >= 0 && x < width && y >= 0 && y < height) pixels[y * width + x] = pixel.colour
    }
  }
}

/** A click may miss the middle of a dot by so many CSS pixels. */
const clickTolerance = 9

/** The index of the clicked point: a point in trouble whose dot was hit, since it is drawn on top; else the nearest. Undefined if no point is near. @param
 * resolution Metres for each CSS pixel. */
export function pointAt({ places, tones }: Crowd, [x = 0, y = 0]: readonly number[], resolution: number): number | undefined {
  let nearest: number | undefined
  let leastSquare = (clickTolerance * resolution) ** 2
  for (let number = 0; number < places.length; number++) {
    const square = (places[number]![0] - x) ** 2 + (places[number]![1] - y) ** 2
    if (square >= leastSquare) continue
    if (troubled.includes(tones[number]!) && square <= (radiusOf(tones[number]!, Infinity) * resolution) ** 2) return number
    nearest = number
    leastSquare = square
  }
  return nearest
}
