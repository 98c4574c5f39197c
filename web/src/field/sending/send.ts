import { call, putBytes } from '@/api/client'
import { toProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { base64, type Bytes } from '../vault/seal'
import type { FileRow } from '../vault/store'

/** A notebook as it is sent, from the phone or from an export. It is sealed throughout: the server opens it, so no key is needed here. */
export interface Parcel {
  id: string
  cover: Schemas['OpenNotebookCover']
  count: number
  head: string
  notes(from: number, most: number): Promise<{ n: number, sealed: Bytes }[]>
  part(fileId: string, index: number): Promise<Bytes | Blob>
}

/** A file that a note announced has its hash; a remnant has, in base64, what the phone sealed about it. */
export interface Attachment { id: string, parts: number, sha256?: string, about?: string }

export const attachmentOf = ({ id, parts, sha256, about }: FileRow): Attachment => sha256 ? { id, parts, sha256 } : { id, parts, about: base64(about) }

const minute = 60_000

// A line that died without a word answers nothing for ever.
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
    if (notes[0]?.n !== standing.have + 1) throw refusal(`第 ${standing.have + 1} 条记录在手机里找不到了。`)
    const sent = { notes: notes.map(({ n, sealed }) => ({ n, sealed: base64(sealed) })) }
    const answer = await within(2 * minute, call('POST', `/api/notebooks/${parcel.id}/notes`, sent))
    const refused = answer.replies.find(reply => reply.fate === 'refused')
    if (refused) throw refusal(`第 ${refused.n} 条没有收下：${refused.reason}`)
    standing = answer.standing
  }
  return standing
}

/** Sends the parts that the server lacks. True once it has a file of the same hash; false when `goOn`, which hears of each part, said to stop. */
export async function sendFile(parcel: Parcel, file: Attachment, goOn: (sent: number) => Promise<boolean> | boolean) {
  const ask = () => within(10 * minute, call('PUT', `/api/notebooks/${parcel.id}/files/${file.id}`))
  if (file.about) await within(minute, call('PUT', `/api/notebooks/${parcel.id}/files/${file.id}/remnant`, { about: file.about, parts: file.parts }))
  let there = await ask()
  if (!there.sha256) {
    const have = new Set(there.have)
    for (let index = 0; index < file.parts; index++) {
      if (have.has(index)) continue
      await putBytes(`/api/notebooks/${parcel.id}/files/${file.id}/parts/${index}`, new Blob([await parcel.part(file.id, index)]))
      if (!await goOn(have.add(index).size) && have.size < file.parts) return false
    }
    there = await ask()
  }
  if (file.sha256 && there.sha256 && there.sha256 !== file.sha256) throw refusal('服务器上的文件与手机里的不一样。')
  return there.sha256 !== null
}

/** Says that these notes are all. The receipt comes once every file is there. */
export const submit = (parcel: Parcel) => within(2 * minute, call('PUT', `/api/notebooks/${parcel.id}/submission`, { notes: parcel.count, last: parcel.head }))
