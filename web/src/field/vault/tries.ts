import { ref } from 'vue'
import { store } from './store'

export const mostTries = 8

/** The number of PINs tried since the last correct PIN. */
export const tries = ref(0)

const readTries = async () => await store.plain.get('tries') as number | undefined ?? 0

export async function recallTries() {
  tries.value = await readTries()
}

/** Called before a PIN is tried, so that closing the app or opening a second tab gains nothing. If storage is full, the count is held in memory and unlocking
 * still works. */
export async function countTry() {
  tries.value++
  await store.transaction('rw', store.plain, async () => {
    tries.value = Math.max(tries.value, await readTries() + 1)
    await store.plain.put(tries.value, 'tries')
  }).catch(() => {})
}

export async function forgetTries() {
  await store.plain.delete('tries').catch(() => {})
  tries.value = 0
}
