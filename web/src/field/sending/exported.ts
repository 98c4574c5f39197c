import type { Schemas } from '@/api/served'
import { base64, fromBase64, type Bytes } from '../vault/seal'
import type { Attachment, Parcel } from './send'

/** A notebook in an export, with the files that belong to it. */
export type Exported = Parcel & { taskNumber: string, ended: boolean, files: Attachment[] }

/** A receipt, or an order with its receipt, that only the server can open. */
export type SealedReceipt = Schemas['ReceiveExportedRequest']

type Listed = Pick<Exported, 'id' | 'cover' | 'count' | 'head' | 'taskNumber' | 'ended'> & { notes: string[], files: (Attachment & { sizes: number[] })[] }

// The mark, the length of the list in ten digits, the list of notebooks and receipts as JSON, then all parts as they were sealed.
const mark = 'qingjian-field-export 1\n'
const digits = 10

/** Writes all these into one file. It is sealed as on the phone: only the server can read it. */
export async function writeExport(books: Exported[], receipts: SealedReceipt[]) {
  const [list, parts] = [[] as Listed[], [] as Blob[]]
  for (const { id, cover, count, head, taskNumber, ended, files, ...book } of books) {
    const listed: Listed = { id, cover, count, head, taskNumber, ended, notes: (await book.notes(1, count)).map(note => base64(note.sealed)), files: [] }
    for (const file of files) {
      const own: Blob[] = []
      for (let index = 0; index < file.parts; index++) own.push(new Blob([await book.part(file.id, index)]))
      listed.files.push({ ...file, sizes: own.map(part => part.size) })
      parts.push(new Blob(own))
    }
    list.push(listed)
  }
  const text = new Blob([JSON.stringify([...list, ...receipts])])
  return new Blob([mark, String(text.size).padStart(digits, '0'), text, ...parts], { type: 'application/octet-stream' })
}

/** Undefined for a file that is no export, or not all of one. */
export async function readExport(file: Blob): Promise<{ books: Exported[], receipts: SealedReceipt[] } | undefined> {
  const begin = await file.slice(0, mark.length + digits).text()
  if (!begin.startsWith(mark)) return undefined
  let at = begin.length + Number(begin.slice(mark.length))
  const list = await file.slice(begin.length, at).text().then(text => JSON.parse(text) as (Listed | SealedReceipt)[]).catch(() => undefined)
  if (!list) return undefined
  const books = list.filter(one => 'cover' in one).map(({ notes, ...book }): Exported => {
    const parts = new Map(book.files.map(one => [one.id, one.sizes.map(size => file.slice(at, at += size))]))
    return {
      ...book,
      notes: (from, most) => Promise.resolve(notes.slice(from - 1, from - 1 + most).map((note, index) =>
        ({ n: from + index, sealed: fromBase64(note) as Bytes }))),
      part: (fileId, index) => Promise.resolve(parts.get(fileId)![index]!),
    }
  })
  return at === file.size ? { books, receipts: list.filter(one => 'phoneId' in one) } : undefined
}
