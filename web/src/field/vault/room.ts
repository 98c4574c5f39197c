import { sizeText } from '@/ui/format'
import { Hindrance } from '../ui/feedback'
import { random } from './seal'

// Space reserved for notes and signatures. It is stored in a cache, because data deleted from the database free their space only later.
const reserve = { name: 'reserve', address: '/field/reserve', pieces: 128, piece: 1 << 16 }
const spareBytes = 32 << 20

/** The officer is warned when fewer bytes than this are free. */
export const little = 500 << 20

function isFull(thrown: unknown): boolean {
  const { name, inner } = thrown as { name?: string, inner?: unknown }
  return name === 'QuotaExceededError' || (!!inner && isFull(inner))
}

/** The free bytes as the browser reports them; undefined if it reports none. */
export async function roomLeft() {
  const { quota, usage } = await navigator.storage?.estimate?.().catch(() => undefined) ?? {}
  return quota === undefined ? undefined : quota - (usage ?? 0)
}

async function reserveSpace() {
  const cache = await caches.open(reserve.name)
  if (!await cache.match(reserve.address))
    await cache.put(reserve.address, new Response(new Blob(Array.from({ length: reserve.pieces }, () => random(reserve.piece)))))
}

/** Refuses a photo or film that would take the space of the notes. */
export async function makeRoom(size: number) {
  const left = await roomLeft()
  if (left !== undefined && size + spareBytes > left)
    throw new Hindrance(`手机空间不足：该文件 ${sizeText(size)}，可用 ${sizeText(Math.max(0, left - spareBytes))}。请清理手机后再添加；文字记录不受影响。`)
  await asMedia(() => reserveSpace().catch((thrown: unknown) => { if (isFull(thrown)) throw thrown }))
}

/** Writes a piece of a photo or film. */
export async function asMedia(write: () => Promise<unknown>) {
  try {
    await write()
  } catch (thrown) {
    throw isFull(thrown) ? new Hindrance('手机空间已满，该文件未保存完毕。请清理手机后在“证据”中继续保存；文字记录不受影响。') : thrown
  }
}

/** Writes a note. If the phone is full, deletes the reserve and tries again. */
export async function asNote(write: () => Promise<unknown>) {
  try {
    await write()
  } catch (thrown) {
    if (!isFull(thrown)) throw thrown
    await (await caches.open(reserve.name)).delete(reserve.address)
    // The browser recounts its free space a moment later.
    await new Promise(counted => setTimeout(counted, 1000))
    await write().catch((retryError: unknown) => { throw isFull(retryError) ? new Hindrance('手机空间已满，该条记录未保存。请清理手机后重新填写。') : retryError })
  }
}
