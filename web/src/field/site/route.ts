import { metres, type Point } from '../link/place'

/** Orders places for visiting from a start, with no return: always the nearest next, then segments are reversed while that shortens the route (2-opt).
 * Distances are straight lines, and the order is good but not necessarily the best. */
export function routeOrder<Stop extends Point>(start: Point, stops: readonly Stop[]): Stop[] {
  const [order, remaining] = [[] as Stop[], [...stops]]
  while (remaining.length) {
    const from = order[order.length - 1] ?? start
    order.push(remaining.sort((one, other) => metres(from, one) - metres(from, other)).shift()!)
  }
  for (let shorter = true; shorter;) {
    shorter = false
    for (let first = 0; first < order.length - 1; first++) {
      for (let last = first + 1; last < order.length; last++) {
        const [before, after] = [order[first - 1] ?? start, order[last + 1]]
        const linkLength = (head: Stop, tail: Stop) => metres(before, head) + (after ? metres(tail, after) : 0)
        if (linkLength(order[last]!, order[first]!) > linkLength(order[first]!, order[last]!) - 1) continue
        order.splice(first, last - first + 1, ...order.slice(first, last + 1).reverse())
        shorter = true
      }
    }
  }
  return order
}
