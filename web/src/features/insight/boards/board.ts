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
  first: '优先办理', today: '今日与平日对比', near: '离限值最近的排放口', month: '近 30 天超限小时', stages: '督办、线索和案件', areas: '各县区',
}

/** The period on which a board opens. In January the yearly report is written about the year that has ended. */
export const periodOf = ({ id, period }: Pick<Board, 'id' | 'period'>) => (id === 'yearly' && usualPeriod() !== 'thisYear' ? 'lastYear' : period)

export const pieceOf = (question: Question, title = '', ownPeriod = false): Piece =>
  ({ title, question, ownPeriod, block: '', ...(question.shape === 'figure' ? { width: 3, height: 1 } : { width: 6, height: 3 }) })

export const useBoards = defineStore('boards', () => {
  /** Counts what was changed here, so that pages in other tabs look again. */
  const changes = ref(0)
  /** Id of the board that is the first page; empty for the overview. Remembered, so that the first page need not wait for it. */
  const home = ref('')
  function know(boardId: string) {
    home.value = boardId
    remember('home-board', boardId || undefined)
  }
  async function findHome() {
    home.value = recall<string>('home-board') ?? ''
    know(await get('/api/home-board').then(answer => answer.boardId, () => home.value))
  }
  async function chooseHome(boardId: string) {
    await call('PUT', '/api/home-board', { boardId })
    know(boardId)
  }
  /** Without an id it is a new one. */
  async function keep({ id, version = 0, title, period, pieces }: Pick<Board, 'title' | 'period' | 'pieces'> & Partial<Board>) {
    const body = { version, title, period, pieces }
    const kept = await (id ? call('PUT', `/api/boards/${id}`, body) : call('POST', '/api/boards', body))
    changes.value++
    return kept
  }
  async function remove(id: string) {
    await call('DELETE', `/api/boards/${id}`)
    if (home.value === id) know('')
    changes.value++
  }
  return { changes, home, findHome, chooseHome, keep, remove }
})
