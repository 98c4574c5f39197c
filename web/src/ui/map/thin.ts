/** A place in the projection of the map: metres east and north. */
export type Metres = readonly [east: number, north: number]

/** Points of this size in pixels hide each other. */
const dotSize = 4

/** The indexes of the places worth drawing: only the first of several that would hide each other, and none far outside the window. @param places The important
 * ones first. @param window West, south, east, north in metres. @param resolution Metres for each pixel. */
export function thin(places: readonly Metres[], window: readonly number[], resolution: number): number[] {
  const [west = 0, south = 0, east = 0, north = 0] = window
  // A margin of half a window on each side, so that dragging the map shows no empty edge.
  const [marginX, marginY] = [(east - west) / 2, (north - south) / 2]
  const cell = resolution * dotSize
  const columns = Math.ceil((east - west + 2 * marginX) / cell) + 1
  const takenCells = new Set<number>()
  const drawnIndexes: number[] = []
  places.forEach(([x, y], number) => {
    if (x < west - marginX || x > east + marginX || y < south - marginY || y > north + marginY) return
    const at = Math.floor((x - west + marginX) / cell) + columns * Math.floor((y - south + marginY) / cell)
    if (takenCells.has(at)) return
    takenCells.add(at)
    drawnIndexes.push(number)
  })
  return drawnIndexes
}
