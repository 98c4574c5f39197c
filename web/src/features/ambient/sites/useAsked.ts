import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'

/** Stores a page's filters in its address, so that a colleague who opens the link sees the same view. */
export function useAsked() {
  const [route, router] = [useRoute(), useRouter()]
  let pendingQuery: Record<string, string | undefined> | undefined
  /** Simultaneous changes, such as both ends of a date range, are merged into one change of address. */
  function ask(change: Record<string, string | undefined>) {
    if (!pendingQuery) {
      queueMicrotask(() => {
        void router.replace({ path: route.path, query: { ...route.query, ...pendingQuery } })
        pendingQuery = undefined
      })
    }
    pendingQuery = { ...pendingQuery, ...change }
  }
  const asked = (key: string) => computed({
    get: () => (route.query[key] ? String(route.query[key]) : undefined),
    set: (value: string | undefined) => ask({ [key]: value }),
  })
  return { ask, asked }
}
