import { ref, shallowRef } from 'vue'
import { asProblem } from '@/api/problem'

/** An error that the officer can resolve, with a message that says how. */
export class Hindrance extends Error {}

export const said = shallowRef<{ text: string, bad: boolean }>()
let timer: ReturnType<typeof setTimeout> | undefined

/** Shows a one-line message above the page. An error message stays longer. */
export function say(text: string, bad = false) {
  said.value = { text, bad }
  clearTimeout(timer)
  timer = setTimeout(() => { said.value = undefined }, bad ? 12_000 : 2500)
}

/** Clears an error message when the officer continues. */
export function unsay() {
  if (said.value?.bad) said.value = undefined
}

export const wordsOf = (thrown: unknown) => thrown instanceof Hindrance ? thrown.message : asProblem(thrown).message

export const complain = (thrown: unknown) => say(wordsOf(thrown), true)

/** `run` performs one action at a time, so that a second tap does nothing, and shows any error. */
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
