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

type TaskMessage = { kind: 'text' | 'call' | 'leaving', text: string } | { kind: 'along', text: string, otherTaskId: string }
interface LetterBase {
  id: string
  /** Unix milliseconds. */
  at: number
  /** The reason that the server last gave for not accepting the letter. */
  refused?: string
  /** The failure was not caused by the letter, which is sent again automatically. */
  temporary?: boolean
}
export type TaskLetter = LetterBase & { taskId: string } & (TaskMessage | { kind: 'track', points: Fix[] })
export type Handover = LetterBase & { kind: 'handover', bottle: string, to: string, note: string }

/** An item outside any notebook that waits to be sent. The server stores each id only once, so an unanswered letter is simply sent again. */
export type Letter = TaskLetter | Handover | (LetterBase & Served)

export const letters = shelved<Letter[]>('site.outbox', [])
export const isRefused = (letter: Letter) => !!letter.refused && !letter.temporary
export const lettersOf = (taskId: string) => letters.now.value.filter((one): one is TaskLetter => 'taskId' in one && one.taskId === taskId)

/** Queues letters. They are on the disk when this returns. A letter that is already queued stays unchanged. */
export const put = (...newLetters: Letter[]) => letters.change(all => [...all, ...newLetters.filter(letter => all.every(one => one.id !== letter.id))])
export const discard = (id: string) => letters.change(all => all.filter(one => one.id !== id))

/** Queues a message for a task. It is on the disk when this returns, and is sent as soon as possible. */
export async function write(taskId: string, word: TaskMessage) {
  await put({ id: newId(), taskId, at: now(), ...word })
  void send()
}

let notifyTrackOver: (taskId: string) => void = () => {}

/** Registers the listener that is notified when a task accepts no more track points. */
export function onTrackOver(listener: typeof notifyTrackOver) { notifyTrackOver = listener }

async function deliver(letter: Letter) {
  if (letter.kind === 'served') return deliverServed(letter.id, letter)
  if (letter.kind === 'handover') {
    const { id: key, bottle, to, note } = letter
    await call('POST', '/api/samples/handovers', { key, bottle, to, note, at: isoText(letter.at) })
    return
  }
  const [at, sentAt] = [`/api/tasks/${letter.taskId}` as const, isoText(now())]
  const messageBase = { id: letter.id, writtenAt: isoText(letter.at), sentAt }
  if (letter.kind === 'track') {
    const points = letter.points.map(point => ({ ...point, at: isoText(point.at) }))
    const answer = await call('POST', `${at}/track`, { id: letter.id, sentAt, points })
    if (answer.outside > 0) say(`${answer.outside} 个位置不在任务期间，服务器未接收。`, true)
    if (answer.over) notifyTrackOver(letter.taskId)
    return
  }
  if (letter.kind === 'along') await call('POST', `${at}/ask-along`, { ...messageBase, otherTaskId: letter.otherTaskId })
  else if (letter.kind === 'text') await call('POST', `${at}/messages`, { ...messageBase, text: letter.text })
  else if (letter.kind === 'call') await call('POST', `${at}/calls`, messageBase)
  else await call('POST', `${at}/leaving`, messageBase)
  // The letter has arrived, even if the task cannot be read now.
  await hear(letter.taskId).catch(() => {})
}

const minute = 60_000
const triedAt = new Map<string, number>()
const unansweredTries = new Map<string, number>()

// Messages that the server has refused are sent again only at the officer's request. A handover or receipt is retried, because it may only be missing its
// record, which is on the way.
const isRetried = (letter: Letter) => !isRefused(letter) || letter.kind === 'track' || !('taskId' in letter)
const isDue = (letter: Letter) => isRetried(letter) && Math.abs(now() - (triedAt.get(letter.id) ?? 0)) >= minute
const awaitsVisit = (letter: Letter) =>
  letter.kind === 'served' && notebooks.value.some(row => row.id === letter.order?.notebookId && notesWait(row) && !row.refused)
const nextLetter = () => letters.now.value.find(letter => isDue(letter) && !awaitsVisit(letter))
let sending = false

/** Sends the queued letters, oldest first, while the server answers. A letter that is not accepted stays queued with the reason, and the others are still
 * sent. */
export async function send() {
  if (sending || !linked() || !nextLetter()) return
  sending = true
  try {
    for (let letter = nextLetter(); letter; letter = nextLetter()) await trySend(letter)
  } catch {
    // The next round tries again.
  } finally {
    sending = false
  }
}

/** Immediately resends a letter that was not accepted; a handover is sent with the officer's corrections. */
export async function sendAgain(id: string, corrected: Partial<Pick<Handover, 'bottle' | 'to' | 'at'>> = {}) {
  await letters.change(all => all.map(one => (one.id === id ? { ...one, ...corrected, refused: undefined, temporary: undefined } : one)))
  triedAt.delete(id)
  await send()
}

async function trySend(letter: Letter) {
  try {
    await within(5 * minute, deliver(letter))
  } catch (thrown) {
    const { kind, status, reason } = failureOf(thrown)
    if (kind === 'unanswered') {
      // This particular letter may be the one that never gets through, so after three tries the others are sent first.
      const tries = (unansweredTries.get(letter.id) ?? 0) + 1
      unansweredTries.set(letter.id, tries)
      if (tries % 3 === 0) triedAt.set(letter.id, now())
      throw thrown
    }
    triedAt.set(letter.id, now())
    // The officer may be allowed to send the letter under another post, so a 403 counts as temporary.
    const temporary = kind === 'temporary' || status === 403
    if (letter.kind === 'track' && !temporary && !letter.refused) notifyTrackOver(letter.taskId)
    return letters.change(all => all.map(one => (one.id === letter.id ? { ...one, refused: reason, temporary } : one)))
  }
  return discard(letter.id)
}
