import { DAY, minuteText, monthAndDay } from '../format'

const HOUR = DAY / 24
const MINUTE = HOUR / 60
const steps = [1, 5, 10, 15, 30].map(n => n * MINUTE).concat([1, 2, 3, 6, 12].map(n => n * HOUR), [1, 2, 5, 7, 14, 30, 60, 120].map(n => n * DAY))

/** Round tick values from below `least` to above `most`, roughly `about` of them. */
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

/** At most `most` ticks for a time axis, on round Beijing times. A tick at midnight shows its date. */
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

/** Positions labels so that none overlap: as near to their targets as possible, a line apart, and within bounds. */
export function spread(targets: readonly number[], line: number, top: number, bottom: number): number[] {
  const order = targets.map((_, at) => at).sort((a, b) => targets[a]! - targets[b]!)
  const placed = [...targets]
  let minPlace = top
  for (const at of order) { placed[at] = Math.max(targets[at]!, minPlace); minPlace = placed[at]! + line }
  let maxPlace = bottom
  for (const at of order.reverse()) { placed[at] = Math.min(placed[at]!, maxPlace); maxPlace = placed[at]! - line }
  return placed
}
