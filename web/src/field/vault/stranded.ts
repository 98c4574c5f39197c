import { liveQuery } from 'dexie'
import { shallowRef } from 'vue'
import { newId, type Bytes } from './seal'
import { store } from './store'

/** Labels of the shelf values that the server does not have yet, by name. The server decrypts only these values. */
export const waitingWords = { 'site.outbox': '待传的轨迹、消息、送达回证和样品交接', 'site.running': '最后一段轨迹', handovers: '待传的样品交接' }

/** A value that waited to be sent when the key was lost. */
export interface Stranded {
  id: string
  name: keyof typeof waitingWords
  sealed: Bytes
  /** The lost key, wrapped for the server; undefined where nobody can open it any more. */
  key?: string
  /** The reason why the server currently refuses to decrypt the data. */
  refused?: string
}

const read = async () => await store.plain.get('stranded') as Stranded[] | undefined ?? []

export const stranded = shallowRef<Stranded[]>([])
liveQuery(read).subscribe(all => { stranded.value = all })

const change = (update: (all: Stranded[]) => Stranded[]) =>
  store.transaction('rw', store.plain, async () => { await store.plain.put(update(await read()), 'stranded') })
export const amend = (id: string, changes: Partial<Stranded>) => change(all => all.map(one => one.id === id ? { ...one, ...changes } : one))
export const forget = (id: string) => change(all => all.filter(one => one.id !== id))

// The size of an encrypted [] or null, with its IV and tag.
const emptySealedSize = 12 + 4 + 16

/** Empties the shelf for a new key, and preserves the values that were waiting to be sent. Called within the transaction that stores the new key. */
export async function strand(key: string | undefined) {
  const names = Object.keys(waitingWords) as Stranded['name'][]
  const values = await store.shelf.bulkGet(names)
  const newEntries = names.flatMap((name, at) => {
    const sealed = values[at]
    return sealed && sealed.length > emptySealedSize ? [{ id: newId(), name, sealed, key }] : []
  })
  await change(all => [...all, ...newEntries])
  await store.shelf.clear()
}
