import { DAY, minuteText, monthAndDay } from '../format'

const HOUR = DAY / 24
const MINUTE = HOUR / 60
const steps = [1, 5, 10, 15, 30].map(n => n * MINUTE).concat([1, 2, 3, 6, 12].map(n => n * HOUR), [1, 2, 5, 7, 14, 30, 60, 120].map(n => n * DAY))

/** Round numbers from below the least to above the greatest, about as many as asked. */
export function ticksOf(least: number, most: number, about = 4): number[] {
  const rough = Math.max((most - least) / about, 1e-9)
  const power = 10 ** Math.floor(Math.log10(rough))
  const step = [1, 2, 2.5, 5, 10].map(n => n * power).find(n => n >= rough * 0.999) ?? 10 * power
  const first = Math.floor(least / step + 1e-9)
  const last = Math.ceil(most / step - 1e-9)
  return Array.from({ length: last - first + 1 }, (_, at) => Number(((first + at) * step).toPrecision(10)))
}

/** A path of straight lines in which each point without a neighbour is a short dash, because SVG draws nothing for a single point. */
export const showLonePoints = (path: string) =>
  path.replace(/M([-\d.]+) ([-\d.]+)(?=M|$)/g, (_, x: string, y: string) => `M${Number(x) - 4} ${y}L${Number(x) + 4} ${y}`)

export interface TimeTick { at: number, word: string }

/** Moments on a time axis, on round Beijing times, no more than asked. Midnight says its date. */
export function timeTicks(from: number, until: number, most: number): TimeTick[] {
  const step = steps.find(one => (until - from) / one <= most) ?? steps[steps.length - 1]!
  const beijing = 8 * HOUR
  const ticks: TimeTick[] = []
  for (let at = Math.ceil((from + beijing) / step) * step - beijing; at <= until; at += step) {
    const [day, clock] = minuteText(at).split(' ') as [string, string]
    ticks.push({ at, word: clock === '00:00' ? monthAndDay(day) : clock })
  }
  return ticks
}

/** Places of labels so that none lies over another: as near to where they belong as can be, each a line apart, within bounds. */
export function spread(wanted: readonly number[], line: number, top: number, bottom: number): number[] {
  const order = wanted.map((_, at) => at).sort((a, b) => wanted[a]! - wanted[b]!)
  const placed = [...wanted]
  let free = top
  for (const at of order) { placed[at] = Math.max(wanted[at]!, free); free = placed[at]! + line }
  let room = bottom
  for (const at of order.reverse()) { placed[at] = Math.min(placed[at]!, room); room = placed[at]! - line }
  return placed
}
