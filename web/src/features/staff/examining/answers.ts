import { computed, onScopeDispose, reactive, ref } from 'vue'
import { call } from '@/api/client'
import { asProblem, toProblem, type Problem } from '@/api/problem'
import { recall, remember } from '@/ui/remembered'

interface Change { text: string, turn: number }
const [TIMEOUT_MS, RETRY_MS] = [10_000, 3_000]

/** The answers of an exam in progress. Each change is stored on this machine until the server has it, so neither a reload nor a lost connection loses a change.
 * @param now The server's clock, which numbers the changes: of two changes to one question the later wins, whichever machine sent them. */
export function useAnswers(id: string, saved: readonly { given: string, turn: number }[], now: () => number) {
  const key = `sitting.${id}`
  const restored = Object.entries(recall<Record<number, Change>>(key) ?? {}).filter(([place, change]) => change.turn > (saved[Number(place)]?.turn ?? Infinity))
  const unsent = reactive(new Map(restored.map(([place, change]) => [Number(place), change])))
  const given = reactive(saved.map((one, place) => unsent.get(place)?.text ?? one.given))
  const problem = ref<Problem>()
  const storeUnsent = () => remember(key, unsent.size ? Object.fromEntries(unsent) : undefined)
  let turn = Math.max(...saved.map(one => one.turn), ...restored.map(([, change]) => change.turn))
  let timer: ReturnType<typeof setTimeout> | undefined
  let sending: Promise<void> | undefined
  let isDisposed = false

  function scheduleSend(wait: number) {
    if (wait && timer) return
    clearTimeout(timer)
    timer = isDisposed ? undefined : setTimeout(() => { timer = undefined; void send() }, wait)
  }

  async function sendAll() {
    try {
      while (unsent.size) {
        const [place, change] = [...unsent][0]!
        // A connection that drops silently never responds, so the request needs a timeout.
        await Promise.race([
          call('PUT', `/api/sittings/${id}/answers/${place}`, { ...change }),
          new Promise((_, fail) => setTimeout(() => fail(toProblem(0, undefined)), TIMEOUT_MS)),
        ])
        if (unsent.get(place)?.turn === change.turn) unsent.delete(place)
        storeUnsent()
      }
      problem.value = undefined
    }
    catch (thrown) {
      problem.value = asProblem(thrown)
      if (problem.value.code !== 'sitting-over') scheduleSend(RETRY_MS)
    }
  }
  const send = () => (sending ??= sendAll().finally(() => { sending = undefined }))

  if (unsent.size) scheduleSend(0)
  onScopeDispose(() => {
    isDisposed = true
    clearTimeout(timer)
    if (unsent.size) void send()
  })

  return {
    given, problem, send, unsent: computed(() => unsent.size),
    /** @param wait The milliseconds during which further typing is combined into the same request. */
    give(place: number, text: string, wait = 0) {
      given[place] = text
      turn = Math.max(turn + 1, Math.round(now()))
      unsent.set(place, { text, turn })
      storeUnsent()
      scheduleSend(wait)
    },
  }
}
