import { call, putBytes } from '@/api/client'
import { toProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { base64, type Bytes } from '../vault/seal'
import type { FileRow } from '../vault/store'

/** A notebook as it is sent, from the phone or from an export. It stays encrypted throughout: the server decrypts it, so no key is needed here. */
export interface Parcel {
  id: string
  cover: Schemas['OpenNotebookCover']
  count: number
  head: string
  notes(from: number, most: number): Promise<{ n: number, sealed: Bytes }[]>
  part(fileId: string, index: number): Promise<Bytes | Blob>
}

/** A file announced by a note has its hash. A remnant instead has the details that the phone encrypted, in base64. */
export interface Attachment { id: string, parts: number, sha256?: string, about?: string }

export const attachmentOf = ({ id, parts, sha256, about }: FileRow): Attachment => sha256 ? { id, parts, sha256 } : { id, parts, about: base64(about) }

const minute = 60_000

// Rejects after `limit` milliseconds, because a connection that drops silently never responds.
export function within<T>(limit: number, answer: Promise<T>) {
  return new Promise<T>((done, failed) => {
    const timer = setTimeout(() => failed(toProblem(0, undefined)), limit)
    answer.then(done, failed).finally(() => clearTimeout(timer))
  })
}

const refusal = (title: string) => toProblem(422, { title })

/** Sends the notes that the server says it lacks, in their order. */
export async function sendNotes(parcel: Parcel) {
  let standing = await within(minute, call('PUT', `/api/notebooks/${parcel.id}`, parcel.cover))
  while (standing.have < parcel.count) {
    let bytes = 0
    const notes = (await parcel.notes(standing.have + 1, 50)).filter((note, at) => (bytes += note.sealed.length) < 500_000 || at === 0)
    if (notes[0]?.n !== standing.have + 1) throw refusal(`第 ${standing.have + 1} 条记录在手机中已丢失。`)
    const batch = { notes: notes.map(({ n, sealed }) => ({ n, sealed: base64(sealed) })) }
    const answer = await within(2 * minute, call('POST', `/api/notebooks/${parcel.id}/notes`, batch))
    const refused = answer.replies.find(reply => reply.fate === 'refused')
    if (refused) throw refusal(`第 ${refused.n} 条未被接收：${refused.reason}`)
    standing = answer.standing
  }
  return standing
}

/** Sends the parts that the server lacks. Returns true once the server has a file with the same hash, and false when `goOn`, which is called after each part,
 * says to stop. */
export async function sendFile(parcel: Parcel, file: Attachment, goOn: (sent: number) => Promise<boolean> | boolean) {
  const fetchStatus = () => within(10 * minute, call('PUT', `/api/notebooks/${parcel.id}/files/${file.id}`))
  if (file.about) await within(minute, call('PUT', `/api/notebooks/${parcel.id}/files/${file.id}/remnant`, { about: file.about, parts: file.parts }))
  let status = await fetchStatus()
  if (!status.sha256) {
    const have = new Set(status.have)
    for (let index = 0; index < file.parts; index++) {
      if (have.has(index)) continue
      await putBytes(`/api/notebooks/${parcel.id}/files/${file.id}/parts/${index}`, new Blob([await parcel.part(file.id, index)]))
      if (!await goOn(have.add(index).size) && have.size < file.parts) return false
    }
    status = await fetchStatus()
  }
  if (file.sha256 && status.sha256 && status.sha256 !== file.sha256) throw refusal('服务器上的文件与手机中的不一致。')
  return status.sha256 !== null
}

/** Tells the server that the notes are complete. The receipt is issued once the server has every file. */
export const submit = (parcel: Parcel) => within(2 * minute, call('PUT', `/api/notebooks/${parcel.id}/submission`, { notes: parcel.count, last: parcel.head }))
