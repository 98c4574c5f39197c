import { computed, shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { now } from '../link/clock'
import type { Sheet } from '../review/things'
import { notebooks, notesWait } from '../sending/held'
import { letters, send } from '../sending/letters'
import { linked } from '../site/trips'
import { pack } from '../tasks/pack'
import { keep } from '../vault/shelf'
import { shelved } from '../vault/shelved'
import { store } from '../vault/store'
import { taken } from './delivery'

/** A paper that awaits service. It has its `sheet` once it is taken along; `gone` marks a paper that the server no longer lists. */
export type Carried = Schemas['PapersToServeDue'] & { sheet?: Sheet, gone?: boolean }

export const carried = shelved<{ at?: number, papers: Carried[] }>('papers', { papers: [] })
export const unsent = computed(() => letters.now.value.filter(one => one.kind === 'served'))
export const isServed = (about: string) => [...unsent.value, ...taken.now.value].some(one => one.about === about)
export const toServe = computed(() => carried.now.value.papers.filter(paper => !isServed(paper.id)))

const shelfKeys = shallowRef<unknown[]>([])
const loadShelfKeys = async () => { shelfKeys.value = await store.shelf.toCollection().primaryKeys() }

/** The visits whose order is made and not yet signed for by all. Their notebooks stay on the phone. */
export const unserved = computed(() => notebooks.value.filter(row => shelfKeys.value.includes(`unserved ${row.id}`)))

export async function markUnserved(notebookId: string, isUnserved: boolean) {
  await (isUnserved ? keep(`unserved ${notebookId}`, true) : store.shelf.delete(`unserved ${notebookId}`))
  await loadShelfKeys()
}

export async function takeAlong(id: string) {
  const sheet = await get(`/api/papers/${id}`)
  await carried.change(was => ({ ...was, papers: was.papers.map(one => one.id === id ? { ...one, sheet } : one) }))
}

/** Refreshes the list, and takes the officer's own papers along automatically. A paper whose signing has begun stays, whatever the office has done to it
 * meanwhile. */
export async function refreshPapers() {
  const { papers } = await get('/api/field/papers')
  await carried.change(async was => {
    const signings = await store.shelf.bulkGet(was.papers.map(one => `signing ${one.id}`))
    const gone = was.papers.filter((one, at) => signings[at] && papers.every(fresh => fresh.id !== one.id)).map(one => ({ ...one, gone: true }))
    return { at: now(), papers: [...gone, ...papers.map(fresh => ({ ...fresh, sheet: was.papers.find(one => one.id === fresh.id)?.sheet }))] }
  })
  for (const paper of carried.now.value.papers) if (paper.owner.mine && !paper.sheet) await takeAlong(paper.id)
}

watch(pack, async () => {
  await Promise.all([carried.change(), taken.change(), loadShelfKeys()])
  // If the request fails, the copy on the phone is used until the next attempt.
  if (linked()) await refreshPapers().catch(() => {})
})

// An order is sent as soon as the server has the notes of its visit.
watch(() => notebooks.value.filter(notesWait).length, () => void send())
