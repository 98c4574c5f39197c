import { ref } from 'vue'
import { store } from './store'

export const mostTries = 8

/** PINs that were tried since the last right one. */
export const tries = ref(0)

const stored = async () => await store.plain.get('tries') as number | undefined ?? 0

export async function recallTries() {
  tries.value = await stored()
}

/** Called before a PIN is tried, so that closing the app or a second tab gains nothing. A full phone counts in memory, and still unlocks. */
export async function countTry() {
  tries.value++
  await store.transaction('rw', store.plain, async () => {
    tries.value = Math.max(tries.value, await stored() + 1)
    await store.plain.put(tries.value, 'tries')
  }).catch(() => {})
}

export async function forgetTries() {
  await store.plain.delete('tries').catch(() => {})
  tries.value = 0
}
