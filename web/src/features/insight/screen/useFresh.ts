import { useTimeoutFn } from '@vueuse/core'
import { shallowRef, watch } from 'vue'

const MARKED = 10_000

/** Which ids were not in the answer before, for ten seconds. Only that one answer is remembered. */
export function useFresh(ids: () => readonly string[] | undefined, came: () => void) {
  const fresh = shallowRef<ReadonlySet<string>>(new Set())
  const unmarking = useTimeoutFn(() => { fresh.value = new Set() }, MARKED, { immediate: false })
  watch(ids, (now, before) => {
    const known = new Set(before ?? now)
    const added = now?.filter(id => !known.has(id)) ?? []
    if (added.length === 0) return
    fresh.value = new Set(added)
    unmarking.start()
    came()
  })
  return fresh
}
