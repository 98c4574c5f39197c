import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'

/** Stores a page's choices in its address, so that a shared link opens the same view. */
export function useAsked() {
  const [route, router] = [useRoute(), useRouter()]
  const choose = (chosen: Record<string, string | undefined>) => void router.replace({ query: { ...route.query, ...chosen } })
  /** @param resets Query parameters that are cleared when this parameter changes. */
  const asked = (name: string, otherwise = '', ...resets: string[]) => computed({
    get: () => String(route.query[name] ?? otherwise),
    set: value => choose({ ...Object.fromEntries(resets.map(one => [one, undefined])), [name]: value || undefined }),
  })
  return { asked, choose }
}
