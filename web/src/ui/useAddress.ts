import { reactive, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'

/** Choices of a page that stand in its address, so that a link brings a colleague to the same view. What is as at first is left out. */
export function useAddress<Name extends string>(first: Record<Name, string>) {
  const [route, router] = [useRoute(), useRouter()]
  const names = Object.keys(first) as Name[]
  const read = () => Object.fromEntries(names.map(name => [name, String(route.query[name] ?? first[name])]))
  const chosen = reactive(read()) as Record<Name, string | undefined>
  watch(() => route.query, () => Object.assign(chosen, read()))
  watch(() => names.map(name => chosen[name] ?? first[name]), now => {
    const query = Object.fromEntries(names.map((name, at) => [name, now[at]] as const).filter(([name, value]) => value !== first[name]))
    if (router.currentRoute.value.path === route.path) void router.replace({ path: route.path, query })
  })
  return chosen
}
