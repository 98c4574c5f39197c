import { ref, shallowRef } from 'vue'
import { asProblem } from '@/api/problem'

/** What the officer can do something about, in words that say what. */
export class Hindrance extends Error {}

export const said = shallowRef<{ text: string, bad: boolean }>()
let timer: ReturnType<typeof setTimeout> | undefined

/** A line above the page. What went wrong stays longer. */
export function say(text: string, bad = false) {
  said.value = { text, bad }
  clearTimeout(timer)
  timer = setTimeout(() => { said.value = undefined }, bad ? 12_000 : 2500)
}

/** What went wrong is over once the officer goes on. */
export function unsay() {
  if (said.value?.bad) said.value = undefined
}

export const wordsOf = (thrown: unknown) => thrown instanceof Hindrance ? thrown.message : asProblem(thrown).message

export const complain = (thrown: unknown) => say(wordsOf(thrown), true)

/** `run` does one thing at a time, so that a second tap does nothing, and says what went wrong. */
export function useBusy() {
  const busy = ref(false)
  async function run(work: () => Promise<unknown>) {
    if (busy.value) return
    busy.value = true
    unsay()
    try {
      await work()
    } catch (thrown) {
      complain(thrown)
    } finally {
      busy.value = false
    }
  }
  return { busy, run }
}
