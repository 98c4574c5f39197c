import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { reactive } from 'vue'
import { call, get, putBytes } from '@/api/client'
import { asProblem } from '@/api/problem'
import { recall, remember } from '@/ui/remembered'
import type { Recording } from './recording'

const MAX_BYTES = 4 * 2 ** 30
const HASH_CHUNK = 2 * 2 ** 20
const RETRY_DELAY = 3000

/** The upload of one file for a record. `done` is the progress of the current step, from 0 to 1. */
export interface Sending {
  record: string
  file: File
  kind: Recording['kind']
  step: 'waiting' | 'reading' | 'sending' | 'offline' | 'opening' | 'added' | 'failed'
  done: number
  /** Why it failed. */
  fault?: string
  givenUp?: boolean
}

/** The uploads of all records. An upload continues when its page is closed or its record is sealed meanwhile. */
export const sendings = reactive<Sending[]>([])
let uploadQueue = Promise.resolve()

/** Names of files whose upload was interrupted when the browser page closed. A page cannot reopen them by itself; when the user chooses them again, the upload
 * resumes. */
export const unfinished = (record: string) => recall<string[]>(`recordings.${record}`) ?? []

function markUnfinished(record: string, name: string, isUnfinished: boolean) {
  const names = [...unfinished(record).filter(each => each !== name), ...(isUnfinished ? [name] : [])]
  remember(`recordings.${record}`, names.length ? names : undefined)
}

/** Queues a file for upload. The promise settles when the file is added, rejected or cancelled. */
export function send(record: string, file: File, kind: Recording['kind']): Promise<void> {
  const one = reactive<Sending>({ record, file, kind, step: 'waiting', done: 0 })
  sendings.push(one)
  markUnfinished(record, file.name, true)
  uploadQueue = uploadQueue.then(async () => {
    one.fault = !file.size ? '文件是空的，请重新选择。' : file.size > MAX_BYTES ? '单个文件最大 4 GB，请在设备上分段导出。' : await tryUpload(one)
    one.step = one.fault ? 'failed' : 'added'
  })
  return uploadQueue
}

export function giveUp(one: Sending) {
  one.givenUp = true
  sendings.splice(sendings.indexOf(one), 1)
  markUnfinished(one.record, one.file.name, false)
}

async function tryUpload(one: Sending): Promise<string | undefined> {
  const digest = await digestOf(one).catch(() => undefined)
  if (!digest) return '无法读取该文件。请确认设备已连接电脑后重新选择。'
  while (!one.givenUp) {
    try {
      await uploadParts(one, digest)
      markUnfinished(one.record, one.file.name, false)
      break
    }
    catch (thrown) {
      if (thrown instanceof DOMException) return '无法读取该文件。请确认设备已连接电脑，重新选择后将继续上传。'
      const problem = asProblem(thrown)
      if (problem.status === 422) markUnfinished(one.record, one.file.name, false)
      if (![0, 502, 503, 504].includes(problem.status)) return problem.message
      one.step = 'offline'
      await new Promise(later => setTimeout(later, RETRY_DELAY))
    }
  }
  return undefined
}

async function digestOf(one: Sending) {
  one.step = 'reading'
  const hash = sha256.create()
  for (let at = 0; at < one.file.size && !one.givenUp; at += HASH_CHUNK) {
    one.done = at / one.file.size
    hash.update(new Uint8Array(await one.file.slice(at, at + HASH_CHUNK).arrayBuffer()))
  }
  one.done = 0
  return bytesToHex(hash.digest())
}

// Asks the server on each attempt which parts it has, because a lost response does not show whether the part arrived.
async function uploadParts(one: Sending, digest: string) {
  const { partSize, have, added } = await get(`/api/inspections/${one.record}/recordings/parts/${digest}`)
  if (added) return
  const parts = Math.ceil(one.file.size / partSize)
  const missing = Array.from({ length: parts }, (_, index) => index).filter(index => !have.includes(index))
  for (const [sent, index] of missing.entries()) {
    if (one.givenUp) return
    ;[one.step, one.done] = ['sending', (parts - missing.length + sent) / parts]
    const bytes = await one.file.slice(index * partSize, (index + 1) * partSize).arrayBuffer()
    await putBytes(`/api/inspections/${one.record}/recordings/parts/${digest}/${index}`, new Blob([bytes]))
  }
  if (one.givenUp) return
  ;[one.step, one.done] = ['opening', 1]
  await call('POST', `/api/inspections/${one.record}/recordings`, { sha256: digest, name: one.file.name, parts, kind: one.kind })
}
