import { orderOf } from '../found/sighting'
import { copyFile, dropFile } from '../notebook/files'
import { emptyNotebook, sealNote, type Setting } from '../notebook/notebook'
import type { Note, Said } from '../notebook/notes'
import { pack } from '../tasks/pack'
import { Hindrance } from '../ui/feedback'
import { asNote } from '../vault/room'
import { keyOf, newId, textOf, unseal } from '../vault/seal'
import { kept } from '../vault/shelf'
import { store, type FileRow, type NotebookRow, type NoteRow } from '../vault/store'
import { vaultKey } from '../vault/vault'

async function readableNotes({ id, count }: NotebookRow, key: CryptoKey) {
  const rows = await store.notes.where('[notebookId+n]').between([id, 1], [id, count], true, true).toArray()
  const notes = await Promise.all(rows.map(row => unseal(key, row.sealed, `${id}:${row.n}`).then(bytes => JSON.parse(textOf(bytes)) as Note, () => undefined)))
  return notes.filter(note => note !== undefined)
}

// The server may be refusing the order that came with the task, so the current order is used if it has the same checklist.
async function settingFor(id: string, row: NotebookRow): Promise<Setting> {
  const setting = (await kept<Setting>(`setting ${row.id}`))!
  const currentJob = pack.value?.tasks.find(job => job.id === row.taskId && job.form === setting.job.form)
  const order = row.found ? await orderOf(id) : currentJob && { order: currentJob.order, orderSeal: currentJob.orderSeal }
  return { ...setting, job: { ...setting.job, ...order } }
}

// Signatures and the codes from the colleague's phone are valid for one notebook only.
const isBoundToBook = (note: Note) => !!(note.read || note.signed || note.closed || note.abandoned || note.tally || note.colleague?.code)
  || note.exhibit?.medium === 'signature'

/** Copies a notebook that the server refuses into a new, editable notebook, because notes are chained and signed and cannot be changed. The original stays on
 * the phone until the copy has its receipt. Returns the copy's id, and how many notes and files could not be read. */
export async function reopen(old: NotebookRow) {
  const from = { id: old.id, key: await keyOf(await unseal(vaultKey(), old.key, old.id)) }
  const notes = await readableNotes(old, from.key)
  if (notes[0]?.n !== 1) throw new Hindrance('到场记录已损坏，无法更正。请导出加密文件交给负责人，并重新检查。')
  const id = newId()
  const { row, key } = await emptyNotebook(id, await settingFor(id, old), old.writes)
  const [files, copiedNotes]: [Map<string, FileRow>, NoteRow[]] = [new Map(), []]
  let lost = old.count - notes.length
  try {
    for (const note of notes.filter(one => !isBoundToBook(one))) {
      if (note.exhibit) {
        const file = await copyFile(from, { id, key }, note.exhibit)
        if (file) files.set(note.exhibit.fileId, file)
        else lost++
      }
      const namedFileId = note.exhibit?.fileId ?? note.caption?.fileId ?? note.colleague?.fileId
      if (namedFileId && !files.has(namedFileId)) continue
      const text = JSON.stringify({ ...note, n: undefined, prev: undefined }).replace(/\b[0-9a-f]{32}\b/g, word => files.get(word)?.id ?? word)
      const next = await sealNote(key, row, JSON.parse(text) as Said)
      copiedNotes.push(next.row)
      Object.assign(row, { count: next.note.n, head: next.hash })
    }
    await asNote(() => store.transaction('rw', store.notebooks, store.notes, store.files, () => Promise.all([
      store.notebooks.update(old.id, { closed: true }),
      store.notebooks.add({ ...row, found: old.found, begunAt: old.begunAt + 1, replaces: old.id }),
      store.notes.bulkAdd(copiedNotes),
      store.files.bulkAdd([...files.values()]),
    ])))
  } catch (thrown) {
    for (const file of files.values()) await dropFile(file.id)
    throw thrown
  }
  return { id, lost }
}
