import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import { isoText } from '@/ui/words'
import { now } from '../link/clock'
import { deliverServed, type Served } from '../serve/delivery'
import type { Fix } from '../site/lines'
import { hear, linked } from '../site/trips'
import { say } from '../ui/say'
import { newId } from '../vault/seal'
import { shelved } from '../vault/shelved'
import { notebooks, notesWait } from './held'

type Word = { kind: 'text' | 'call' | 'leaving', text: string } | { kind: 'along', text: string, otherTaskId: string }
interface Posted { id: string, /** Unix milliseconds. */ at: number, /** What the server last said against it. */ refused?: string }
export type TaskLetter = Posted & { taskId: string } & (Word | { kind: 'track', points: Fix[] })
export type Handover = Posted & { kind: 'handover', bottle: string, to: string, note: string }

/** What waits for the network outside any notebook. The server keeps each id once, so whatever was not answered is simply sent again. */
export type Letter = TaskLetter | Handover | (Posted & Served)

export const letters = shelved<Letter[]>('site.outbox', [])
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
  await hear(letter.taskId)
}

// Tried again each minute, behind the others: a refused handover or receipt, whose record may be on the way, and what this post may not send.
const triedAt = new Map<string, number>()
const isDue = (letter: Letter) => (!letter.refused || !('taskId' in letter)) && now() - (triedAt.get(letter.id) ?? 0) >= 60_000
const awaitsVisit = (letter: Letter) =>
  letter.kind === 'served' && notebooks.value.some(row => row.id === letter.order?.notebookId && notesWait(row) && !row.refused)
const next = () => letters.now.value.find(letter => isDue(letter) && !awaitsVisit(letter))
let sending = false

/** Sends what waits, oldest first, and stops at the first that gets no answer. Refused words stay to be read; refused points do not. */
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

async function settle(letter: Letter) {
  try {
    await deliver(letter)
  } catch (thrown) {
    const { status, message, errors } = asProblem(thrown)
    if (![400, 403, 404, 422].includes(status)) throw thrown
    const refused = Object.values(errors).flat()[0] ?? message
    triedAt.set(letter.id, now())
    if (status === 403 && 'taskId' in letter) return
    if (letter.kind !== 'track') return letters.change(all => all.map(one => (one.id === letter.id ? { ...one, refused } : one)))
    say(`${letter.points.length} 个位置服务器没有收下：${refused}`, true)
    over(letter.taskId)
  }
  return discard(letter.id)
}
