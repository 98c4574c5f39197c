import { call } from '@/api/client'
import { isoText } from '@/ui/format'
import { now } from '../link/clock'
import { deliverServed, type Served } from '../serve/delivery'
import type { Fix } from '../site/lines'
import { hear, linked } from '../site/trips'
import { say } from '../ui/feedback'
import { newId } from '../vault/seal'
import { shelved } from '../vault/shelved'
import { failureOf } from './failure'
import { notebooks, notesWait } from './held'
import { within } from './send'

type Word = { kind: 'text' | 'call' | 'leaving', text: string } | { kind: 'along', text: string, otherTaskId: string }
interface Posted {
  id: string
  /** Unix milliseconds. */
  at: number
  /** What the server last said against it. */
  refused?: string
  /** That was no fault of the letter, which is sent again by itself. */
  temporary?: boolean
}
export type TaskLetter = Posted & { taskId: string } & (Word | { kind: 'track', points: Fix[] })
export type Handover = Posted & { kind: 'handover', bottle: string, to: string, note: string }

/** What waits for the network outside any notebook. The server keeps each id once, so whatever was not answered is simply sent again. */
export type Letter = TaskLetter | Handover | (Posted & Served)

export const letters = shelved<Letter[]>('site.outbox', [])
export const isRefused = (letter: Letter) => !!letter.refused && !letter.temporary
export const lettersOf = (taskId: string) => letters.now.value.filter((one): one is TaskLetter => 'taskId' in one && one.taskId === taskId)

/** They are on the disk when this returns. One that is there already stays as it is. */
export const put = (...more: Letter[]) => letters.change(all => [...all, ...more.filter(letter => all.every(one => one.id !== letter.id))])
export const discard = (id: string) => letters.change(all => all.filter(one => one.id !== id))

/** It is on the disk when this returns, and goes as soon as it can. */
export async function write(taskId: string, word: Word) {
  await put({ id: newId(), taskId, at: now(), ...word })
  void send()
}

let over: (taskId: string) => void = () => {}

/** Who is told that a task takes no more points. */
export function onTrackOver(listener: typeof over) { over = listener }

async function deliver(letter: Letter) {
  if (letter.kind === 'served') return deliverServed(letter.id, letter)
  if (letter.kind === 'handover') {
    const { id: key, bottle, to, note } = letter
    await call('POST', '/api/samples/handovers', { key, bottle, to, note, at: isoText(letter.at) })
    return
  }
  const [at, sentAt] = [`/api/tasks/${letter.taskId}` as const, isoText(now())]
  const written = { id: letter.id, writtenAt: isoText(letter.at), sentAt }
  if (letter.kind === 'track') {
    const points = letter.points.map(point => ({ ...point, at: isoText(point.at) }))
    const answer = await call('POST', `${at}/track`, { id: letter.id, sentAt, points })
    if (answer.outside > 0) say(`${answer.outside} 个位置不在任务期间，服务器未接收。`, true)
    if (answer.over) over(letter.taskId)
    return
  }
  if (letter.kind === 'along') await call('POST', `${at}/ask-along`, { ...written, otherTaskId: letter.otherTaskId })
  else if (letter.kind === 'text') await call('POST', `${at}/messages`, { ...written, text: letter.text })
  else if (letter.kind === 'call') await call('POST', `${at}/calls`, written)
  else await call('POST', `${at}/leaving`, written)
  // The letter has arrived, even if the task cannot be read now.
  await hear(letter.taskId).catch(() => {})
}

const minute = 60_000
const triedAt = new Map<string, number>()
const unanswered = new Map<string, number>()

// Words that the server has refused go again only when the officer says so. A handover or receipt may lack no more than its record, which is on the way.
const isRetried = (letter: Letter) => !isRefused(letter) || letter.kind === 'track' || !('taskId' in letter)
const isDue = (letter: Letter) => isRetried(letter) && Math.abs(now() - (triedAt.get(letter.id) ?? 0)) >= minute
const awaitsVisit = (letter: Letter) =>
  letter.kind === 'served' && notebooks.value.some(row => row.id === letter.order?.notebookId && notesWait(row) && !row.refused)
const next = () => letters.now.value.find(letter => isDue(letter) && !awaitsVisit(letter))
let sending = false

/** Sends what waits, oldest first, while the server answers. What it does not take stays with the reason, and the others go on. */
export async function send() {
  if (sending || !linked() || !next()) return
  sending = true
  try {
    for (let letter = next(); letter; letter = next()) await settle(letter)
  } catch {
    // The next round tries again.
  } finally {
    sending = false
  }
}

/** Sends one that was not taken again at once, a handover with what the officer has corrected. */
export async function sendAgain(id: string, corrected: Partial<Pick<Handover, 'bottle' | 'to' | 'at'>> = {}) {
  await letters.change(all => all.map(one => (one.id === id ? { ...one, ...corrected, refused: undefined, temporary: undefined } : one)))
  triedAt.delete(id)
  await send()
}

async function settle(letter: Letter) {
  try {
    await within(5 * minute, deliver(letter))
  } catch (thrown) {
    const { kind, status, reason } = failureOf(thrown)
    if (kind === 'unanswered') {
      // It may be this very letter that never gets through, so after three tries the others go first.
      const tries = (unanswered.get(letter.id) ?? 0) + 1
      unanswered.set(letter.id, tries)
      if (tries % 3 === 0) triedAt.set(letter.id, now())
      throw thrown
    }
    triedAt.set(letter.id, now())
    // Another post of the officer may send what this one may not.
    const temporary = kind === 'temporary' || status === 403
    if (letter.kind === 'track' && !temporary && !letter.refused) over(letter.taskId)
    return letters.change(all => all.map(one => (one.id === letter.id ? { ...one, refused: reason, temporary } : one)))
  }
  return discard(letter.id)
}
