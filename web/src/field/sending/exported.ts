import type { Schemas } from '@/api/served'
import { base64, fromBase64, type Bytes } from '../vault/seal'
import type { Attachment, Parcel } from './send'

/** A notebook in an export, with the files that belong to it. */
export type Exported = Parcel & { taskNumber: string, ended: boolean, files: Attachment[] }

/** A receipt, or an order with its receipt, that only the server can open. */
export type SealedReceipt = Schemas['ReceiveExportedRequest']

type BookEntry = Pick<Exported, 'id' | 'cover' | 'count' | 'head' | 'taskNumber' | 'ended'> & { notes: string[], files: (Attachment & { sizes: number[] })[] }

// The file format: this magic line, the length of the list in ten digits, the list of notebooks and receipts as JSON, then all parts in their encrypted form.
const magic = 'qingjian-field-export 1\n'
const digits = 10

/** Writes the notebooks and receipts into one file. They stay encrypted as on the phone, so only the server can read them. */
export async function writeExport(books: Exported[], receipts: SealedReceipt[]) {
  const [list, parts] = [[] as BookEntry[], [] as Blob[]]
  for (const { id, cover, count, head, taskNumber, ended, files, ...book } of books) {
    const entry: BookEntry = { id, cover, count, head, taskNumber, ended, notes: (await book.notes(1, count)).map(note => base64(note.sealed)), files: [] }
    for (const file of files) {
      const fileParts: Blob[] = []
      for (let index = 0; index < file.parts; index++) fileParts.push(new Blob([await book.part(file.id, index)]))
      entry.files.push({ ...file, sizes: fileParts.map(part => part.size) })
      parts.push(new Blob(fileParts))
    }
    list.push(entry)
  }
  const text = new Blob([JSON.stringify([...list, ...receipts])])
  return new Blob([magic, String(text.size).padStart(digits, '0'), text, ...parts], { type: 'application/octet-stream' })
}

/** Parses an export. Undefined if the file is not an export or is incomplete. */
export async function readExport(file: Blob): Promise<{ books: Exported[], receipts: SealedReceipt[] } | undefined> {
  const header = await file.slice(0, magic.length + digits).text()
  if (!header.startsWith(magic)) return undefined
  let at = header.length + Number(header.slice(magic.length))
  const list = await file.slice(header.length, at).text().then(text => JSON.parse(text) as (BookEntry | SealedReceipt)[]).catch(() => undefined)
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
