import { useTimeoutFn } from '@vueuse/core'
import { shallowRef, watch } from 'vue'

const HIGHLIGHT_MS = 10_000

/** For ten seconds, returns the ids that were not in the previous response. Only the previous response is remembered. */
export function useFresh(ids: () => readonly string[] | undefined, onAdded: () => void) {
  const fresh = shallowRef<ReadonlySet<string>>(new Set())
  const clearTimer = useTimeoutFn(() => { fresh.value = new Set() }, HIGHLIGHT_MS, { immediate: false })
  watch(ids, (now, before) => {
    const knownIds = new Set(before ?? now)
    const added = now?.filter(id => !knownIds.has(id)) ?? []
    if (added.length === 0) return
    fresh.value = new Set(added)
    clearTimer.start()
    onAdded()
  })
  return fresh
}
