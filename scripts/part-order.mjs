// The order in which CI and the long run take the parts.

/**
 * The parts that CI may run: those that it always runs, then those that the files touch, the one with most files first, then the rest.
 * @param turn Grows with each commit. The rest begins that many parts further on, so that every part has its turn.
 */
export function inOrderOfNeed(parts, files, turn) {
  const optional = parts.filter(part => part.run && !part.always)
  const start = turn % optional.length
  const touching = part => files.filter(file => part.touches?.test(file)).length
  const rotated = [...optional.slice(start), ...optional.slice(0, start)]
  return [...parts.filter(part => part.always), ...rotated.sort((a, b) => touching(b) - touching(a))]
}

/** The parts that have not passed on this state. Those that never ended come first and the latest last, so that a run goes on where it stopped. */
export function stillDue(parts, records, state) {
  const last = part => (records[part.name]?.failed ?? records[part.name]?.passed)?.at ?? ''
  return parts.filter(({ name }) => records[name]?.failed || records[name]?.passed?.state !== state).sort((a, b) => last(a).localeCompare(last(b)))
}
