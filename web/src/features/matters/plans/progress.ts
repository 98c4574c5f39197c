export interface Line { name: string, quarters: readonly number[] }
export interface Made { sent: readonly number[], done: readonly number[] }

export const quarters = ['一季度', '二季度', '三季度', '四季度']
export const sum = (counts: readonly number[]) => counts.reduce((all, one) => all + one, 0)

/** All counties together, by quarter. */
export const byQuarter = (lines: readonly Line[], made: readonly Made[]) => quarters.map((name, at) => ({
  name, planned: sum(lines.map(one => one.quarters[at]!)), sent: sum(made.map(one => one.sent[at]!)), done: sum(made.map(one => one.done[at]!)),
}))

/** Summarises the year's progress in one sentence. */
export function situation(lines: readonly Line[], made: readonly Made[] | undefined) {
  const planned = `计划检查 ${sum(lines.flatMap(line => line.quarters))} 家次`
  if (!made) return planned
  const sent = sum(made.flatMap(one => one.sent))
  return `${planned}，已检查 ${sum(made.flatMap(one => one.done))} 家次${sent ? `，另有 ${sent} 家次已派发、尚未检查` : ''}（不含线索和交办问题的核查）`
}
