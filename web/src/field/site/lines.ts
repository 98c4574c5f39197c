import { metres, type Point } from '../link/place'
import type { Rules } from './trips'

/** A recorded position: accuracy in metres, time in Unix milliseconds. `resumed` is set after a period in which nothing was recorded. */
export interface Fix extends Point { accuracy: number, at: number, resumed: boolean }

/** Whether a place is worth recording after the last one. */
export const isWorth = (fix: Fix, last: Fix | undefined, rules: Rules) => !last || fix.at - last.at >= rules.everySeconds * 1000
  || (fix.at - last.at >= 1000 && metres(last, fix) >= rules.everyMetres)

const maxDrawnPoints = 800

/** Extends the lines of the sketch with further points, by the server's rules: a gap begins a new line, and a doubtful point is left out. */
export function extend(before: readonly Fix[][], points: readonly Fix[], rules: Rules): Fix[][] {
  const lines = before.map(line => [...line])
  let hasGap = false
  for (const point of points) {
    const line = lines[lines.length - 1]
    const last = line?.[line.length - 1]
    hasGap ||= point.resumed
    const seconds = last ? (point.at - last.at) / 1000 : 0
    const jumped = last && metres(last, point) - last.accuracy - point.accuracy > rules.jumpKmh / 3.6 * seconds
    if (point.accuracy > rules.vagueMetres || jumped || (last && seconds <= 0)) continue
    if (!line || hasGap || seconds > rules.gapSeconds) lines.push([point])
    else line.push(point)
    hasGap = false
  }
  // A sketch needs few points, so long lines are thinned. Their ends are kept, since they mark the gaps.
  return lines.flat().length > maxDrawnPoints ? lines.map(line => line.filter((_, at) => at % 2 === 0 || at === line.length - 1)) : lines
}
