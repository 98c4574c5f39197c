import { defineStore } from 'pinia'
import { computed, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { allStepsOf, type Shows } from '@/features/platform/workbench/rows'
import { declaredWith } from '@/frame/catalogue'

export type BoxKey = 'todo' | 'done' | 'urged' | 'returned' | 'forwarded' | 'extended' | 'waiting' | 'started' | 'copied' | 'overdue' | 'team'

/** `calls` marks a box that requires the user's attention, and `isHistory` one of things that he has handled. */
export interface Box { key: BoxKey, word: string, empty: string, calls?: boolean, isHistory?: boolean, shows?: Shows }

/** The boxes of 我的待办 under their customary names. */
export const boxes: readonly Box[] = [
  { key: 'todo', word: '待办', empty: '暂无待办事项', calls: true },
  { key: 'overdue', word: '逾期', empty: '暂无逾期事项', calls: true },
  { key: 'done', word: '已办', empty: '您尚未办理过事项', isHistory: true, shows: 'state' },
  { key: 'urged', word: '督办', empty: '暂无被催办或超期升级的事项', calls: true, shows: 'step' },
  { key: 'returned', word: '退回', empty: '暂无退回补正的事项', calls: true },
  { key: 'forwarded', word: '转办', empty: '暂无转办给您的事项', calls: true },
  { key: 'extended', word: '延期', empty: '暂无延期的事项', calls: true, shows: 'step' },
  { key: 'copied', word: '抄送我', empty: '暂无抄送您或请您协同的事项', shows: 'step' },
  { key: 'waiting', word: '等待他人', empty: '暂无等待他人办理的事项', isHistory: true, shows: 'step' },
  { key: 'started', word: '我发起的', empty: '您尚未发起过事项', isHistory: true, shows: 'state' },
  { key: 'team', word: '全队在办', empty: '全队暂无在办事项', shows: 'step' },
]

export type InboxItem = Schemas['InboxItem']

/** The item count of each box, fetched once and shared by the menu, the bell and the page. */
export const useInbox = defineStore('inbox', () => {
  const counts = shallowRef<Partial<Record<BoxKey | 'ofOthers', number | null>>>({})
  // Fetches the counts. A failure must not disturb the page, because the inbox itself reports errors.
  const ask = () => get('/api/inbox/open').then(now => { counts.value = { ...now, todo: now.own } }, () => {})
  /** The user's 待办 without the optional items and those that usually belong to another post. */
  const own = computed(() => counts.value.todo ?? 0)

  const todo = shallowRef<InboxItem[]>([])
  let countsAtFetch: unknown
  /** Fetches the steps in 待办, but only if the counts have been refreshed since the last fetch. */
  async function askTodo() {
    if (countsAtFetch === counts.value) return
    const startCounts = countsAtFetch = counts.value
    const items = own.value > 0 ? await get('/api/workbench/box').then(box => box.items, () => []) : []
    if (startCounts === countsAtFetch) todo.value = allStepsOf(items)
  }
  return { counts, own, ask, todo, askTodo }
})

/** The user's own items whose paths are under the path of the given list. */
export const waitingAt = (list: string, items: readonly InboxItem[]) =>
  items.filter(item => !item.ofAnotherPost && !item.optional && item.path.startsWith(`${list}/`) && !declaredWith(item.path.split(/[?#]/)[0]!))
