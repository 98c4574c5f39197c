import { sha256 } from '@noble/hashes/sha2.js'
import { reactive } from 'vue'
import { isoText } from '@/ui/format'
import { Hindrance } from '../ui/feedback'
import { withRescue, type RescuedRow } from '../vault/rescue'
import { asMedia, asNote, makeRoom } from '../vault/room'
import { digest, hex, newId, seal, textOf, unseal, utf8, type Bytes } from '../vault/seal'
import { store, type FileRow, type Medium } from '../vault/store'
import type { Notebook } from './notebook'
import type { Said, Taken } from './notes'
import { glimpseOf } from './opens'

export const partSize = 4 << 20
const maxFileBytes = 4 * 2 ** 30

/** The ids of files that are being stored now. Any other file without a hash was interrupted. */
export const storing = reactive(new Set<string>())

/** The details of a file that are known before its first byte is stored. */
export type About = Pick<Taken, 'medium' | 'name' | 'itemId' | 'madeAt'>

/** The fields needed to encrypt and decrypt the files of a notebook. */
type BookKey = Pick<Notebook, 'id' | 'key'>

const placeOf = (book: BookKey, fileId: string, index: number | 'about' | 'note') => `${book.id}:${fileId}:${index}`

const wrongFileError = () => new Hindrance('所选文件与上次未保存完的文件不一致，请重新选择。')

// A signature is as small and as essential as a note, so it gets the same storage guard.
const guardOf = (medium: Medium) => medium === 'signature' ? asNote : asMedia

async function sealPart(book: BookKey, fileId: string, index: number, bytes: Bytes) {
  return { fileId, index, sha256: await digest(bytes), sealed: await seal(book.key, bytes, placeOf(book, fileId, index)) }
}

async function readPart(book: BookKey, fileId: string, index: number) {
  const part = await store.parts.get([fileId, index])
  return part && unseal(book.key, part.sealed, placeOf(book, fileId, index))
}

export const aboutOf = async (book: Notebook, row: FileRow) => JSON.parse(textOf(await unseal(book.key, row.about, placeOf(book, row.id, 'about')))) as About

/** Creates the row of a file that has no stored parts yet. */
export async function newFile(book: BookKey, about: About, size = 0): Promise<FileRow> {
  const id = newId()
  const sealed = await seal(book.key, utf8(JSON.stringify(about)), placeOf(book, id, 'about'))
  return { id, notebookId: book.id, medium: about.medium, size, parts: 0, sent: 0, about: sealed }
}

/** Stores the next part of a file together with the file's progress. */
export async function addPart(book: Notebook, row: FileRow, bytes: Bytes) {
  const part = await sealPart(book, row.id, row.parts, bytes)
  await guardOf(row.medium)(() => store.transaction('rw', store.files, store.parts, () =>
    Promise.all([store.parts.put(part), store.files.put({ ...row, parts: row.parts + 1 })])))
  row.parts++
}

async function noteExhibit(book: Notebook, row: FileRow, whole: Pick<Taken, 'sha256' | 'size' | 'whole'>, glimpse?: Bytes) {
  const exhibit = { ...await aboutOf(book, row), ...whole, fileId: row.id, parts: row.parts }
  const glimpsePart = glimpse && await sealPart(book, row.id, -1, glimpse)
  await book.add(() => ({ exhibit }), () =>
    Promise.all([store.files.put({ ...row, size: whole.size, sha256: whole.sha256 }), glimpsePart && store.parts.put(glimpsePart)]))
}

/** Deletes the stored parts and the row of a file that no note refers to. */
export const dropFile = (id: string) => store.transaction('rw', store.files, store.parts, () =>
  Promise.all([store.parts.where('[fileId+index]').between([id, -1], [id, Infinity]).delete(), store.files.delete(id)]))

/** Marks that all parts of a file were rescued, and holds the encrypted note that was to follow the file. */
export interface RescuedFile { fileId: string, note?: Bytes }
export const rescuedPrefix = 'rescued '

/** Runs `write` to store a file. If the database is lost meanwhile, the `pieces` (one for each part) that are not yet stored are rescued. */
export function withFileRescue(book: Notebook, row: FileRow, pieces: Promise<Blob[]>, write: () => Promise<unknown>, note?: Said) {
  async function* rows(): AsyncIterable<RescuedRow> {
    const blobs = await pieces
    for (let index = row.parts; index < blobs.length; index++) {
      yield { table: 'parts', value: await sealPart(book, row.id, index, new Uint8Array(await blobs[index]!.arrayBuffer())) }
      yield { table: 'files', value: { ...row, parts: index + 1 } }
    }
    const sealed = note && await seal(book.key, utf8(JSON.stringify(note)), placeOf(book, row.id, 'note'))
    yield { table: 'plain', key: rescuedPrefix + row.id, value: { fileId: row.id, note: sealed } satisfies RescuedFile }
  }
  return withRescue({ rows, file: async () => new File(await pieces, (await aboutOf(book, row)).name) }, write)
}

export async function finishRescuedFile(book: Notebook, row: FileRow, { note }: RescuedFile) {
  if (!row.sha256) {
    const whole = await hashOfParts(book, row)
    if (book.visit.exhibits.some(one => one.sha256 === whole.sha256)) {
      await dropFile(row.id)
      return
    }
    const file = new File([await original(book, { fileId: row.id, parts: row.parts })], (await aboutOf(book, row)).name)
    await noteExhibit(book, row, { ...whole, whole: true }, await glimpseOf(file, row.medium).catch(() => undefined))
  }
  const rescuedNote = note && JSON.parse(textOf(await unseal(book.key, note, placeOf(book, row.id, 'note')))) as Said
  if (rescuedNote) await book.add(() => rescuedNote)
}

type Progress = (done: number) => void

/** Hashes and stores a file and adds its note; only then is it saved. `begun` resumes an interrupted file, provided that this is the same file. Memory use does
 * not grow with the file's size. Returns the file's id. */
export const storeFile = (book: Notebook, file: File, medium: Medium, itemId: string | null, progress?: Progress, begun?: FileRow) =>
  storeFileWithNote(book, file, medium, itemId, () => undefined, progress, begun)

/** Like `storeFile`, but also adds the note that belongs to the file, such as its caption or whose signature it is. The file and the note are rescued
 * together. */
export async function storeFileWithNote(book: Notebook, file: File, medium: Medium, itemId: string | null, noteOf: (fileId: string) => Said | undefined,
  progress?: Progress, begun?: FileRow) {
  if (file.size > maxFileBytes) throw new Hindrance('单个文件不能超过 4 GB。请分段录像。')
  if (begun && begun.size !== file.size) throw wrongFileError()
  if (medium !== 'signature') await makeRoom(file.size - (begun?.parts ?? 0) * partSize)
  const glimpse = await glimpseOf(file, medium)
  const row = begun ? { ...begun } : await newFile(book, { medium, name: file.name, itemId, madeAt: isoText(file.lastModified) }, file.size)
  if (!begun) storing.add(row.id)
  const note = noteOf(row.id)
  const pieces = Array.from({ length: Math.ceil(file.size / partSize) }, (_, index) => file.slice(index * partSize, (index + 1) * partSize))
  const write = async () => {
    await storeParts(book, row, file, glimpse, progress)
    if (note) await book.add(() => note)
  }
  try {
    // A resumed file is not rescued: it is still in the album, and is not yet known to be the same file.
    await (begun ? write() : withFileRescue(book, row, Promise.resolve(pieces), write, note))
  } finally {
    storing.delete(row.id)
  }
  return row.id
}

async function storeParts(book: Notebook, row: FileRow, file: File, glimpse: Bytes | undefined, progress?: Progress) {
  const hash = sha256.create()
  for (let index = 0; index * partSize < file.size; index++) {
    const bytes = new Uint8Array(await file.slice(index * partSize, (index + 1) * partSize).arrayBuffer())
    hash.update(bytes)
    if (index >= row.parts) await addPart(book, row, bytes)
    else if ((await store.parts.get([row.id, index]))?.sha256 !== await digest(bytes)) throw wrongFileError()
    progress?.(Math.min(1, (index + 1) * partSize / file.size))
  }
  const whole = hex(hash.digest())
  if (book.visit.exhibits.some(one => one.sha256 === whole)) {
    await dropFile(row.id)
    throw new Hindrance('该文件已在证据中，无需重复添加。')
  }
  await noteExhibit(book, row, { sha256: whole, size: file.size, whole: true }, glimpse)
}

/** Completes a file from its stored parts: a recording that has ended, or, with `whole` false, the beginning of an interrupted file. */
export async function finishFile(book: Notebook, row: FileRow, whole: boolean) {
  await noteExhibit(book, row, { ...await hashOfParts(book, row), whole })
}

async function hashOfParts(book: Notebook, row: FileRow) {
  const hash = sha256.create()
  let size = 0
  for (let index = 0; index < row.parts; index++) {
    const bytes = (await readPart(book, row.id, index))!
    hash.update(bytes)
    size += bytes.length
  }
  return { sha256: hex(hash.digest()), size }
}

/** Copies the parts of a file to another notebook, and returns the file row for them. Undefined when a part cannot be read. */
export async function copyFile(from: BookKey, to: BookKey, { fileId, parts, size, sha256: whole, medium, name, itemId, madeAt }: Taken) {
  await makeRoom(size)
  const row = await newFile(to, { medium, name, itemId, madeAt }, size)
  for (let index = -1; index < parts; index++) {
    const bytes = await readPart(from, fileId, index).catch(() => undefined)
    if (bytes) {
      const part = await sealPart(to, row.id, index, bytes)
      await asMedia(() => store.parts.put(part))
    } else if (index >= 0) {
      await dropFile(row.id)
      return undefined
    }
  }
  return { ...row, parts, sha256: whole }
}

/** The thumbnail of a file; undefined if it has none. */
export async function glimpse(book: Notebook, fileId: string) {
  const bytes = await readPart(book, fileId, -1)
  return bytes && new Blob([bytes], { type: 'image/jpeg' })
}

/** The original file, for playing or viewing. */
export async function original(book: Notebook, { fileId, parts }: Pick<Taken, 'fileId' | 'parts'>, type = '') {
  const pieces: Blob[] = []
  for (let index = 0; index < parts; index++) pieces.push(new Blob([(await readPart(book, fileId, index))!]))
  return new Blob(pieces, { type })
}
