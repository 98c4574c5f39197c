import { reactive, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'

/** Stores a page's choices in its URL, so that a link brings a colleague to the same view. Default values are left out. */
export function useAddress<Name extends string>(defaults: Record<Name, string>) {
  const [route, router] = [useRoute(), useRouter()]
  const names = Object.keys(defaults) as Name[]
  const read = () => Object.fromEntries(names.map(name => [name, String(route.query[name] ?? defaults[name])]))
  const choices = reactive(read()) as Record<Name, string | undefined>
  watch(() => route.query, () => Object.assign(choices, read()))
  watch(() => names.map(name => choices[name] ?? defaults[name]), values => {
    const query = Object.fromEntries(names.map((name, at) => [name, values[at]] as const).filter(([name, value]) => value !== defaults[name]))
    if (router.currentRoute.value.path === route.path) void router.replace({ path: route.path, query })
  })
  return choices
}
