import { liveQuery } from 'dexie'
import { shallowRef } from 'vue'
import { newId, type Bytes } from './seal'
import { store } from './store'

/** The values of the shelf that no server has yet, by their names. The server opens these and no others. */
export const waitingWords = { 'site.outbox': '待传的轨迹、消息、送达回证和样品交接', 'site.running': '最后一段轨迹', handovers: '待传的样品交接' }

/** A value that waited to be sent when the key was lost. */
export interface Stranded {
  id: string
  name: keyof typeof waitingWords
  sealed: Bytes
  /** The lost key, wrapped for the server; undefined where nobody can open it any more. */
  key?: string
  /** Why the server does not open the data now. */
  refused?: string
}

const read = async () => await store.plain.get('stranded') as Stranded[] | undefined ?? []

export const stranded = shallowRef<Stranded[]>([])
liveQuery(read).subscribe(all => { stranded.value = all })

const change = (how: (all: Stranded[]) => Stranded[]) =>
  store.transaction('rw', store.plain, async () => { await store.plain.put(how(await read()), 'stranded') })
export const amend = (id: string, news: Partial<Stranded>) => change(all => all.map(one => one.id === id ? { ...one, ...news } : one))
export const forget = (id: string) => change(all => all.filter(one => one.id !== id))

// IV and tag, around [] or null.
const sealedNothing = 12 + 4 + 16

/** Empties the shelf for a new key, and keeps what waited on it. Called within the transaction that stores that key. */
export async function strand(key: string | undefined) {
  const names = Object.keys(waitingWords) as Stranded['name'][]
  const values = await store.shelf.bulkGet(names)
  const more = names.flatMap((name, at) => {
    const sealed = values[at]
    return sealed && sealed.length > sealedNothing ? [{ id: newId(), name, sealed, key }] : []
  })
  await change(all => [...all, ...more])
  await store.shelf.clear()
}
