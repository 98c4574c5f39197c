import type { NotebookRow } from '../vault/store'

/** The outcome of a notebook begun without a task, as of the last contact with the server. */
export function outcomeOf({ standing, abandoned, closed }: NotebookRow) {
  const sighting = standing?.sighting
  if (!sighting) return abandoned ? '已放弃，未登记线索' : closed ? '已存入手机，有信号时自动上报' : '尚未上报'
  if (sighting.withdrawn) return '已撤回'
  return {
    reported: `已登记线索 ${sighting.clue ?? ''}`,
    unapproved: '已报告，待局领导补办审批',
    approved: '局领导已补办审批',
    refused: `局领导未批准（${sighting.refusedFor}）。笔录留存，照片和所见已登记为线索 ${sighting.clue ?? ''}`,
  }[sighting.state]
}
