import { useRoute, useRouter } from 'vue-router'

/** Stores the filters of the forecast comparison in the address. */
export function useQuestion() {
  const [route, router] = [useRoute(), useRouter()]
  const said = (key: string) => (typeof route.query[key] === 'string' ? route.query[key] : undefined)

  // Collects changes, because the start and end of a date range arrive one after the other, before the address has changed.
  let pending: Record<string, string | undefined> = {}
  async function ask(change: Record<string, unknown>) {
    for (const [key, value] of Object.entries(change)) pending[key] = typeof value === 'string' && value ? value : undefined
    await router.replace({ query: { ...route.query, ...pending } })
    pending = {}
  }
  return { said, ask }
}
