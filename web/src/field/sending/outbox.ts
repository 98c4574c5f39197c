import { ref, watch } from 'vue'
import { Problem, toProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { DAY, toMillis } from '@/ui/format'
import { now } from '../link/clock'
import { online, probe, signedOut } from '../link/link'
import { dropFile } from '../notebook/files'
import { pack } from '../tasks/pack'
import { inTurn } from '../vault/inTurn'
import { fromBase64, utf8 } from '../vault/seal'
import { isBlank, store, type FileRow, type NotebookRow } from '../vault/store'
import { phone, vault } from '../vault/vault'
import { failureOf } from './failure'
import { files, fileWaits, isEnded, notebooks, notesWait } from './held'
import { attachmentOf, sendFile, sendNotes, submit, type Parcel } from './send'

/** The id of the file that is being uploaded. */
export const going = ref<string>()

// Each notebook is checked with the server once per app start, even if it has a receipt, because a server restored from a backup may lack it again.
const checkedIds = new Set<string>()
// The number of consecutive unanswered attempts for each notebook or file.
const unansweredTries = new Map<string, number>()
let isRoundWanted = false
let running = false
let failures = 0
let timer: ReturnType<typeof setTimeout> | undefined

export const parcelOf = ({ id, cover, count, head }: NotebookRow): Parcel => ({
  id, cover, count, head,
  notes: (from, most) => store.notes.where('[notebookId+n]').between([id, from], [id, count], true, true).limit(most).toArray(),
  async part(fileId, index) {
    const part = await store.parts.get([fileId, index]).catch(() => undefined)
    if (!part) throw toProblem(422, { title: '手机中的该文件已无法读取。' })
    return part.sealed
  },
})

/** Until when the phone keeps a notebook that has its receipt, in Unix milliseconds. */
export const keptUntil = (receipt: Schemas['SubmitNotebookReceipt']) => toMillis(receipt.at) + Math.max(7, pack.value?.rules.keepDays ?? 7) * DAY

async function isValidReceipt({ notebookId, last, logIndex, at, signature }: Schemas['SubmitNotebookReceipt'], row: NotebookRow) {
  const key = await crypto.subtle.importKey('spki', fromBase64(phone.value!.receiptKey), { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256' }, false, ['verify'])
  const text = ['qingjian-receipt', notebookId, last, logIndex, toMillis(at)].join('\n')
  return notebookId === row.id && last === row.head && crypto.subtle.verify('RSASSA-PKCS1-v1_5', key, fromBase64(signature), utf8(text))
}

async function storeStatus(row: NotebookRow, { confirmed, ...standing }: Schemas['IntakeNotebookStatus']) {
  // A remnant has no hash on the phone, only on the server.
  const isOnServer = ({ id, sha256 }: FileRow) => sha256 ? confirmed[id] === sha256 : id in confirmed
  await store.transaction('rw', store.notebooks, store.files, async () => {
    await store.notebooks.update(row.id, { standing, refused: undefined, temporary: undefined })
    await store.files.where({ notebookId: row.id }).filter(file => isOnServer(file) !== !!file.confirmed).modify(file => { file.confirmed = !file.confirmed })
  })
}

/** Deletes a notebook from the phone with all its contents. */
export async function remove(id: string) {
  await store.transaction('rw', [store.notebooks, store.notes, store.files, store.parts, store.shelf], async () => {
    for (const file of await store.files.where({ notebookId: id }).primaryKeys()) await dropFile(file)
    await store.notes.where('[notebookId+n]').between([id, 0], [id, Infinity]).delete()
    await store.shelf.bulkDelete([`setting ${id}`, `order ${id}`, `sketch ${id}`])
    await store.notebooks.delete(id)
  })
}

/** Submits a notebook. Returns true when the receipt is still to come. */
async function submitNotebook(row: NotebookRow) {
  const { standing, receipt, missing } = await submit(parcelOf(row))
  await storeStatus(row, standing)
  const validReceipt = receipt && await isValidReceipt(receipt, row) ? receipt : undefined
  await store.notebooks.update(row.id, { receipt: validReceipt, refused: receipt && !validReceipt ? '回执的签名不一致，手机中的记录继续保留。' : undefined })
  if (validReceipt && row.replaces && row.closed && !row.abandoned && !await store.shelf.get(`unserved ${row.replaces}`)) await remove(row.replaces)
  const unsentCount = await store.files.where({ notebookId: row.id }).filter(file => fileWaits(file, [row])).count()
  if (validReceipt && now() > keptUntil(validReceipt) && unsentCount === 0 && !await store.shelf.get(`unserved ${row.id}`)) await remove(row.id)
  return !receipt && missing.length === 0
}

/** Whether this particular notebook or file never gets through: it was unanswered three times, although the server answers other requests. */
async function isStuck(id: string, status: number) {
  if (status === 401 || status === 429) return false
  unansweredTries.set(id, (unansweredTries.get(id) ?? 0) + 1)
  if (unansweredTries.get(id)! < 3) return false
  await probe()
  return online.value
}

type Failure = Pick<NotebookRow, 'refused' | 'temporary'>

/** Sends the notes of all notebooks first, then the files, smallest first; a new note interrupts a video upload. Returns true when something should be retried
 * soon. */
async function sendRound() {
  let retrySoon = false
  const temporary: unknown[] = []
  // An item that the server does not accept does not block the others.
  async function unlessRefused(id: string, work: () => Promise<unknown>, note: (failure: Failure) => Promise<unknown>) {
    try {
      await work()
      unansweredTries.delete(id)
    } catch (thrown) {
      const { kind, status, reason } = failureOf(thrown)
      if (kind === 'unanswered' && !await isStuck(id, status)) throw thrown
      if (kind !== 'refused') temporary.push(thrown)
      await note({ refused: reason, temporary: kind !== 'refused' })
    }
  }
  const submitIfEnded = async (row: NotebookRow) => { if (isEnded(row) && await submitNotebook(row)) retrySoon = true }
  const rows = (await store.notebooks.toArray()).filter(row => !isBlank(row)).sort((one, other) => one.begunAt - other.begunAt)
  const onBookFailure = (row: NotebookRow) => (failure: Failure) => { rows.splice(rows.indexOf(row), 1); return store.notebooks.update(row.id, failure) }
  for (const row of [...rows]) {
    if (checkedIds.has(row.id) && !notesWait(row) && !(isEnded(row) && !row.receipt)) continue
    await unlessRefused(row.id, async () => {
      await storeStatus(row, await sendNotes(parcelOf(row)))
      await submitIfEnded(row)
      checkedIds.add(row.id)
    }, onBookFailure(row))
  }
  const unsentFiles = await store.files.filter(file => fileWaits(file, rows)).toArray()
  for (const file of unsentFiles.sort((one, other) => one.size - other.size)) {
    const row = rows.find(one => one.id === file.notebookId)
    // The file's note may be newer than the notes that were sent.
    if (!row || (await store.notebooks.get(row.id))?.count !== row.count) continue
    going.value = file.id
    await unlessRefused(file.id, async () => {
      const onProgress = async (sent: number) => { await store.files.update(file.id,
        { sent }); failures = 0; unansweredTries.delete(file.id); return !isRoundWanted }
      if (!await sendFile(parcelOf(row), attachmentOf(file), onProgress)) { retrySoon = true; return }
      await store.files.update(file.id, { confirmed: true, refused: undefined })
      if (!unsentFiles.slice(unsentFiles.indexOf(file) + 1).some(one => one.notebookId === row.id)) await submitIfEnded(row)
    }, failure => store.files.where({ id: file.id }).filter(one => !one.confirmed).modify({ ...failure, sent: 0 }))
    if (isRoundWanted) break
  }
  // Throwing makes the caller retry after a growing pause.
  if (temporary.length > 0) throw temporary[0]
  return retrySoon
}

/** Sends all unsent data, as long as the app is open. It needs no key, so it continues while the app is locked. */
export async function sendNow() {
  isRoundWanted = true
  if (running || !phone.value || !vault.value || !online.value || signedOut.value) return
  running = true
  clearTimeout(timer)
  let pause = 60_000
  try {
    while (isRoundWanted) {
      isRoundWanted = false
      pause = await inTurn('sending', sendRound) ? 1000 : 60_000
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

/** Asks the server again for the status of these notebooks. */
export function askAgain(books: { id: string }[]) {
  for (const { id } of books) checkedIds.delete(id)
  if (books.length > 0) void sendNow()
}

const changeKey = () => `${notebooks.value.map(row => row.count).join()} ${files.value.filter(file => file.sha256).length}`
watch([online, signedOut, () => vault.value?.id, changeKey], () => void sendNow())
