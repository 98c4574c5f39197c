/** A sketch of the hourly values that trigger a model: two invented days, with heights from 0 to 1. */
export interface Sketch {
  /** The hours that the model flags. */
  span: readonly [from: number, until: number]
  height: (hour: number) => number
  /** A dashed line: a limit, another factor, another plant. */
  beside?: (hour: number) => number
}

export const sketchHours = 48

const noise = (hour: number) => 0.07 * Math.sin(hour * hour)
const usualHeight = (hour: number) => 0.6 + 0.12 * Math.sin(hour / 3.8) + noise(hour)

function buildSketch(from: number, until: number, changedHeight: (hour: number) => number, beside?: Sketch['beside']): Sketch {
  return { span: [from, until], height: hour => (hour >= from && hour < until ? changedHeight(hour) : usualHeight(hour)), beside }
}

const lowHeight = (hour: number) => 0.4 * usualHeight(hour)
const fallingHeight = (hour: number) => usualHeight(hour) * (1 - (hour - 18) / 38)

export const sketches: Partial<Record<string, Sketch>> = {
  P01: buildSketch(26, 38, () => 0),
  P02: buildSketch(22, 40, () => 0.55),
  P03: buildSketch(24, 48, hour => 0.6 + noise(hour) / 4),
  P04: buildSketch(30, 34, () => 0.05),
  P05: buildSketch(18, 48, hour => 0.83 + noise(hour) / 3, () => 0.9),
  P07: buildSketch(26, 42, () => 0.6, hour => (hour >= 26 && hour < 42 ? 0.2 : lowHeight(hour + 9))),
  P13: buildSketch(28, 44, hour => usualHeight(hour - 24)),
  P14: buildSketch(24, 48, hour => Math.round(usualHeight(hour) * 6) / 6),
  P18: buildSketch(30, 40, lowHeight, () => 0.85),
  P20: buildSketch(16, 48, () => 0.6),
  P25: buildSketch(27, 33, hour => 0.9 + noise(hour)),
  P26: buildSketch(18, 48, hour => Math.min(0.58, usualHeight(hour)), () => 0.58),
  P27: buildSketch(24, 48, lowHeight),
  P28: buildSketch(0, 48, usualHeight, hour => usualHeight(hour) - 0.35),
  P29: buildSketch(31, 32, () => 0.05, hour => usualHeight(hour) - noise(hour)),
  P30: buildSketch(18, 48, fallingHeight, hour => usualHeight(hour) + 0.15),
  P31: buildSketch(28, 48, lowHeight),
  P32: buildSketch(18, 48, fallingHeight),
  P33: buildSketch(20, 40, hour => 0.5 + (hour - 20) / 120),
  P34: buildSketch(20, 44, hour => 1.2 - usualHeight(hour), hour => usualHeight(hour) - 0.35),
  P35: buildSketch(12, 48, lowHeight, hour => usualHeight(hour) - noise(hour)),
  P36: buildSketch(14, 46, hour => ((hour - 14) % 24 < 8 ? lowHeight(hour) : usualHeight(hour))),
  P37: buildSketch(22, 48, hour => Math.min(usualHeight(hour), 0.55 + noise(hour) / 4)),
  P38: buildSketch(28, 46, hour => 0.7 * usualHeight(hour - 24)),
  P39: buildSketch(22, 48, hour => 0.55 + 2 * noise(hour)),
}
