import { defineStore } from 'pinia'
import { ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import type { Question } from '@/features/insight/analysis/question'
import { usualPeriod } from '@/ui/periods'
import { recall, remember } from '@/ui/remembered'

export type Board = Schemas['ManageBoardsView']
export type Piece = Schemas['BoardPiece']

/** The blocks of the overview, by the names that the server knows. */
export const blocks: Readonly<Record<string, string>> = {
  first: '我的待办', today: '今日与平日对比', near: '最接近限值的排放口', month: '近 30 天高于限值的小时数', stages: '督办、线索和案件', areas: '各区县',
}

/** The period on which a board opens. In January the yearly report is written about the year that has ended. */
export const periodOf = ({ id, period }: Pick<Board, 'id' | 'period'>) => (id === 'yearly' && usualPeriod() !== 'thisYear' ? 'lastYear' : period)

/** The address of a board in 执法统计. */
export const pathOf = (id: string) => (id === 'summary' ? '/analysis' : `/analysis?board=${id}`)

/** Joins the notes on incomplete records, by the titles of their pieces. All notes share their first clause and their last sentence, which are said once. */
export function joinCaveats(caveats: readonly { title: string, note: string }[]) {
  const parts = caveats.map(({ title, note }) => ({ title: `“${title}”`, clauses: /^(.*?，)(.*)(。.*。)$/.exec(note) ?? [note, '', note, ''] }))
  const briefs = [...new Set(parts.map(one => one.clauses[2]))]
    .map(brief => [...new Set(parts.filter(one => one.clauses[2] === brief).map(one => one.title)), brief].join(''))
  return parts[0] ? parts[0].clauses[1] + briefs.join('；') + parts[0].clauses[3] : ''
}

export const pieceOf = (question: Question, title = '', ownPeriod = false): Piece =>
  ({ title, question, ownPeriod, block: '', ...(question.shape === 'figure' ? { width: 3, height: 1 } : { width: 6, height: 3 }) })

export const useBoards = defineStore('boards', () => {
  /** Counts the changes made through this store, so that pages in other tabs reload. */
  const changes = ref(0)
  /** The id of the board used as the first page; empty for the overview. It is cached so that the first page need not wait for the server. */
  const home = ref('')
  function storeHome(boardId: string) {
    home.value = boardId
    remember('home-board', boardId || undefined)
  }
  async function findHome() {
    home.value = recall<string>('home-board') ?? ''
    storeHome(await get('/api/home-board').then(answer => answer.boardId, () => home.value))
  }
  async function chooseHome(boardId: string) {
    await call('PUT', '/api/home-board', { boardId })
    storeHome(boardId)
  }
  /** Saves a board. A board without an id is created. */
  async function keep({ id, version = 0, title, period, pieces }: Pick<Board, 'title' | 'period' | 'pieces'> & Partial<Board>) {
    const body = { version, title, period, pieces }
    const savedBoard = await (id ? call('PUT', `/api/boards/${id}`, body) : call('POST', '/api/boards', body))
    changes.value++
    return savedBoard
  }
  async function remove(id: string) {
    await call('DELETE', `/api/boards/${id}`)
    if (home.value === id) storeHome('')
    changes.value++
  }
  return { changes, home, findHome, chooseHome, keep, remove }
})
