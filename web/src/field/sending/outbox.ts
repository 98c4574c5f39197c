import { ref, watch } from 'vue'
import { Problem, toProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { DAY, toMillis } from '@/ui/format'
import { now } from '../link/clock'
import { online, probe, signedOut } from '../link/link'
import { dropFile } from '../notebook/files'
import { pack } from '../tasks/pack'
import { fromBase64, utf8 } from '../vault/seal'
import { isBlank, store, type FileRow, type NotebookRow } from '../vault/store'
import { phone, vault } from '../vault/vault'
import { failureOf } from './failure'
import { files, fileWaits, isEnded, notebooks, notesWait } from './held'
import { attachmentOf, sendFile, sendNotes, submit, type Parcel } from './send'

/** Id of the file that is going up. */
export const going = ref<string>()

// Each notebook is shown to the server once a start, receipt or not: one that was restored from a backup may lack it again.
const shown = new Set<string>()
// How often in a row a notebook or a file got no answer.
const unanswered = new Map<string, number>()
let wanted = false
let running = false
let failures = 0
let timer: ReturnType<typeof setTimeout> | undefined

export const parcelOf = ({ id, cover, count, head }: NotebookRow): Parcel => ({
  id, cover, count, head,
  notes: (from, most) => store.notes.where('[notebookId+n]').between([id, from], [id, count], true, true).limit(most).toArray(),
  async part(fileId, index) {
    const part = await store.parts.get([fileId, index]).catch(() => undefined)
    if (!part) throw toProblem(422, { title: '手机里的这个文件读不出来了。' })
    return part.sealed
  },
})

/** Until when the phone keeps a notebook that has its receipt, in Unix milliseconds. */
export const keptUntil = (receipt: Schemas['SubmitNotebookReceipt']) => toMillis(receipt.at) + Math.max(7, pack.value?.rules.keepDays ?? 7) * DAY

async function isTrue({ notebookId, last, logIndex, at, signature }: Schemas['SubmitNotebookReceipt'], row: NotebookRow) {
  const key = await crypto.subtle.importKey('spki', fromBase64(phone.value!.receiptKey), { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256' }, false, ['verify'])
  const text = ['qingjian-receipt', notebookId, last, logIndex, toMillis(at)].join('\n')
  return notebookId === row.id && last === row.head && crypto.subtle.verify('RSASSA-PKCS1-v1_5', key, fromBase64(signature), utf8(text))
}

async function hear(row: NotebookRow, { confirmed, ...standing }: Schemas['IntakeNotebookStatus']) {
  // A remnant has no hash but the server's.
  const isThere = ({ id, sha256 }: FileRow) => sha256 ? confirmed[id] === sha256 : id in confirmed
  await store.transaction('rw', store.notebooks, store.files, async () => {
    await store.notebooks.update(row.id, { standing, refused: undefined, temporary: undefined })
    await store.files.where({ notebookId: row.id }).filter(file => isThere(file) !== !!file.confirmed).modify(file => { file.confirmed = !file.confirmed })
  })
}

/** Takes a notebook off the phone with all that it holds. */
export async function remove(id: string) {
  await store.transaction('rw', [store.notebooks, store.notes, store.files, store.parts, store.shelf], async () => {
    for (const file of await store.files.where({ notebookId: id }).primaryKeys()) await dropFile(file)
    await store.notes.where('[notebookId+n]').between([id, 0], [id, Infinity]).delete()
    await store.shelf.bulkDelete([`setting ${id}`, `order ${id}`, `sketch ${id}`])
    await store.notebooks.delete(id)
  })
}

/** True when the receipt is still to come. */
async function conclude(row: NotebookRow) {
  const { standing, receipt, missing } = await submit(parcelOf(row))
  await hear(row, standing)
  const good = receipt && await isTrue(receipt, row) ? receipt : undefined
  await store.notebooks.update(row.id, { receipt: good, refused: receipt && !good ? '回执的签名对不上，手机里的记录继续保留。' : undefined })
  if (good && row.replaces && row.closed && !row.abandoned && !await store.shelf.get(`unserved ${row.replaces}`)) await remove(row.replaces)
  const left = await store.files.where({ notebookId: row.id }).filter(file => fileWaits(file, [row])).count()
  if (good && now() > keptUntil(good) && left === 0 && !await store.shelf.get(`unserved ${row.id}`)) await remove(row.id)
  return !receipt && missing.length === 0
}

/** Whether it is this very notebook or file that never gets through: it got no answer three times, and the server answers other requests. */
async function isStuck(id: string, status: number) {
  if (status === 401 || status === 429) return false
  unanswered.set(id, (unanswered.get(id) ?? 0) + 1)
  if (unanswered.get(id)! < 3) return false
  await probe()
  return online.value
}

type Failure = Pick<NotebookRow, 'refused' | 'temporary'>

/** Notes of all notebooks first, then the smallest files; a new note interrupts a film. True when something is to be asked again soon. */
async function round() {
  let again = false
  const temporary: unknown[] = []
  // What the server does not take holds up nothing else.
  async function unlessRefused(id: string, work: () => Promise<unknown>, note: (failure: Failure) => Promise<unknown>) {
    try {
      await work()
      unanswered.delete(id)
    } catch (thrown) {
      const { kind, status, reason } = failureOf(thrown)
      if (kind === 'unanswered' && !await isStuck(id, status)) throw thrown
      if (kind !== 'refused') temporary.push(thrown)
      await note({ refused: reason, temporary: kind !== 'refused' })
    }
  }
  const close = async (row: NotebookRow) => { if (isEnded(row) && await conclude(row)) again = true }
  const rows = (await store.notebooks.toArray()).filter(row => !isBlank(row)).sort((one, other) => one.begunAt - other.begunAt)
  const refusedBook = (row: NotebookRow) => (failure: Failure) => { rows.splice(rows.indexOf(row), 1); return store.notebooks.update(row.id, failure) }
  for (const row of [...rows]) {
    if (shown.has(row.id) && !notesWait(row) && !(isEnded(row) && !row.receipt)) continue
    await unlessRefused(row.id, async () => {
      await hear(row, await sendNotes(parcelOf(row)))
      await close(row)
      shown.add(row.id)
    }, refusedBook(row))
  }
  const waiting = await store.files.filter(file => fileWaits(file, rows)).toArray()
  for (const file of waiting.sort((one, other) => one.size - other.size)) {
    const row = rows.find(one => one.id === file.notebookId)
    // Its note may be younger than the notes that were sent.
    if (!row || (await store.notebooks.get(row.id))?.count !== row.count) continue
    going.value = file.id
    await unlessRefused(file.id, async () => {
      const goOn = async (sent: number) => { await store.files.update(file.id, { sent }); failures = 0; unanswered.delete(file.id); return !wanted }
      if (!await sendFile(parcelOf(row), attachmentOf(file), goOn)) { again = true; return }
      await store.files.update(file.id, { confirmed: true, refused: undefined })
      if (!waiting.slice(waiting.indexOf(file) + 1).some(one => one.notebookId === row.id)) await close(row)
    }, failure => store.files.where({ id: file.id }).filter(one => !one.confirmed).modify({ ...failure, sent: 0 }))
    if (wanted) break
  }
  // It is tried again after a growing pause.
  if (temporary.length > 0) throw temporary[0]
  return again
}

/** Sends what waits, as long as the app is open. It needs no key, so it goes on while the app is locked. */
export async function sendNow() {
  wanted = true
  if (running || !phone.value || !vault.value || !online.value || signedOut.value) return
  running = true
  clearTimeout(timer)
  let pause = 60_000
  try {
    while (wanted) {
      wanted = false
      pause = await (navigator.locks ? navigator.locks.request('sending', round) : round()) ? 1000 : 60_000
    }
    failures = 0
  } catch (thrown) {
    if (thrown instanceof Problem && thrown.status === 401) signedOut.value = true
    else if (!(thrown instanceof Problem)) console.error(thrown)
    pause = Math.min(30_000, 250 * 2 ** failures++)
    await probe()
  } finally {
    [running, going.value] = [false, undefined]
    timer = setTimeout(() => void sendNow(), pause)
  }
}

/** Asks the server once more how some notebooks stand. */
export function askAgain(some: { id: string }[]) {
  for (const { id } of some) shown.delete(id)
  if (some.length > 0) void sendNow()
}

const noted = () => `${notebooks.value.map(row => row.count).join()} ${files.value.filter(file => file.sha256).length}`
watch([online, signedOut, () => vault.value?.id, noted], () => void sendNow())
