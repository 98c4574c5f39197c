import { shallowReactive, watch } from 'vue'
import { disconnect, disconnected, isLost } from './connection'
import { base64, fromBase64, newId, type Bytes } from './seal'
import { store, type FileRow } from './store'

/** A row that could not be written to the database, encrypted as it would be there. It survives the reload in the browser's Cache Storage. */
export interface RescuedRow { table: 'plain' | 'shelf' | 'files' | 'parts', key?: string, value: unknown, replaces?: string[] }

/** Identifies an encrypted value by its IV. A shelf row that lists the marks it `replaces` does not overwrite a value written by another window. */
export const markOf = (sealed?: Bytes) => sealed ? base64(sealed.subarray(0, 12)) : ''

export interface Unsaved {
  rows: () => AsyncIterable<RescuedRow> | Iterable<RescuedRow>
  /** The file that the officer can save by hand if the cache fails too. */
  file?: () => Promise<File>
}

const cacheName = 'rescued'

/** The writes that have not reached the database yet, each with its state. */
export const unsaved = shallowReactive(new Map<Unsaved, 'writing' | 'rescuing' | 'rescued' | 'failed'>())

let queue = Promise.resolve()

/** Copies the unsaved rows that are not in the cache yet to the cache, in the order in which they were written. */
export function rescue() {
  for (const [entry, state] of unsaved) {
    if (state === 'rescuing' || state === 'rescued') continue
    unsaved.set(entry, 'rescuing')
    queue = queue.then(async () => {
      const cache = await caches.open(cacheName)
      for await (const row of entry.rows()) {
        const text = JSON.stringify(row, (_, value: unknown) => value instanceof Uint8Array ? { base64: base64(value as Bytes) } : value)
        await cache.put(`/field/rescued/${newId()}`, new Response(text))
      }
      unsaved.set(entry, 'rescued')
    }).catch(() => { unsaved.set(entry, 'failed') })
  }
}
watch(disconnected, rescue)

/** Runs a write. If the connection is lost for good before it ends, its rows are rescued. */
export async function withRescue(entry: Unsaved, write: () => Promise<unknown>) {
  unsaved.set(entry, 'writing')
  if (disconnected.value) rescue()
  try {
    await write()
  } catch (thrown) {
    // New connections open but fail again. Unlike text, a file cannot be re-entered, so it is rescued in this case too.
    if (entry.file && isLost(thrown)) await disconnect()
    throw thrown
  } finally {
    unsaved.delete(entry)
  }
}

/** At the start, before anything is read, puts the rescued rows into the database. It needs no key. */
export async function restoreRescued() {
  if (!await globalThis.caches?.has(cacheName).catch(() => false)) return
  const cache = await caches.open(cacheName)
  let fault: unknown
  for (const address of await cache.keys()) {
    const text = await (await cache.match(address))!.text()
    const { table, key, value, replaces } =
      JSON.parse(text, (_, part?: { base64?: string }) => part?.base64 ? fromBase64(part.base64) : part) as RescuedRow
    const finished = table === 'files' && (await store.files.get((value as FileRow).id))?.sha256
    const outdated = replaces && !replaces.includes(markOf(await store.shelf.get(key!)))
    if (!finished && !outdated && (!fault || table === 'shelf')) await store.table(table).put(value, key).catch((thrown: unknown) => { fault = thrown })
    // After a failure, files stay in the cache until the next start. A shelf value must not stay, because it would then replace a newer value.
    if (!fault || table === 'shelf') await cache.delete(address)
  }
  if (fault) throw fault
  await caches.delete(cacheName)
}
