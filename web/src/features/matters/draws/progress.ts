import { ref } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'

export type Progress = Schemas['ReadDrawProgressProgress']
export type OpenVisit = Schemas['ReadDrawProgressOpen']

/** The visits behind a row or a cell, with a title. */
export interface Shown { title: string, visits: OpenVisit[] }

/** The stages of the task list, finished first, each with its tab in that list. */
export const stages = [
  { key: 'closed', word: '已办结', state: 'closed' },
  { key: 'toReview', word: '待核验办结', state: 'toReview' },
  { key: 'visiting', word: '检查中', state: 'visiting' },
  { key: 'toVisit', word: '待检查', state: 'toVisit' },
  { key: 'toDispatch', word: '待派发', state: 'toDispatch' },
] as const

/** Whether the officers have found nobody at the site at least twice, and have not got in since. */
export const seemsShut = (visit: OpenVisit) => visit.nobodyInOn.length > 1 && ['triaged', 'returned', 'dispatched', 'accepted'].includes(visit.state)

export const tasksOf = (draw: string, query: Record<string, string> = {}) => ({ path: '/tasks', query: { drawId: draw, ...query } })
export const picked = (visits: readonly OpenVisit[]) => visits.map(one => ({ id: one.id, name: one.name, path: `/tasks/${one.id}` }))

/** Runs 按抽取派发 in batches, so that a button can show the progress text (`told`). */
export function useSending(draw: string) {
  const told = ref('')
  async function send(visitOn: string, perDay?: number | null) {
    let [count, remote] = [0, 0]
    told.value = '正在派发'
    try {
      for (;;) {
        const sent = await call('POST', `/api/draws/${draw}/send`, { visitOn, perDay: perDay ?? null, spread: true, most: 20 })
        count += sent.count
        remote += sent.remote
        perDay = sent.perDay
        if (!sent.rest) return { count, remote, left: sent.left }
        told.value = `已派发 ${count} / ${count + sent.rest} 家`
      }
    }
    finally { told.value = '' }
  }
  return { told, send }
}
