type Place = readonly [x: number, y: number]

/** Half of the space that a name of three characters takes, in pixels, with the radius of a point around it. */
const halfLabel: Place = [25, 14]

// Candidate offsets for the name, nearest first.
const candidates: Place[] = [0, -14, 14, -28, 28].flatMap(y => [0, -32, 32, -56, 56].map(x => [x, y] as const))
  .sort((one, other) => Math.hypot(...one) - Math.hypot(...other))

/** The offset of an area's name from its middle, in pixels (down and right are positive), chosen to cover as few points as possible. @param resolution map
 * units in a pixel */
export function freePlace(middle: readonly number[], points: readonly (readonly number[])[], resolution: number): Place {
  const pointOffsets = points.map(point => [(point[0]! - middle[0]!) / resolution, (middle[1]! - point[1]!) / resolution] as const)
  const countCovered = ([x, y]: Place) => pointOffsets.filter(point => Math.abs(point[0] - x) < halfLabel[0] && Math.abs(point[1] - y) < halfLabel[1]).length
  return candidates.reduce((best, place) => (countCovered(place) < countCovered(best) ? place : best))
}
