import type { Schemas } from '@/api/served'
import { above, exact } from './exact'

/** The row for a production cycle given in hours; `hours` is empty for production without a cycle. Undefined if it is not a positive number. */
export function cycleOf(hours: string, cycles: readonly Schemas['WaterCycle'][]) {
  const length = exact(hours)
  if (hours.trim() && !length?.[0]) return undefined
  return cycles.find(({ cycleHours }) => cycleHours === null || (length && !above(length, exact(cycleHours)!)))
}

/** The row for a round duct, by its diameter in metres. Undefined if the diameter is not a positive number. */
export function ductOf(metres: string, ducts: readonly Schemas['RoundDuct'][]) {
  const diameter = exact(metres)
  return diameter?.[0] ? ducts.find(({ diameterBelow }) => diameterBelow === null || above(exact(diameterBelow)!, diameter)) : undefined
}
