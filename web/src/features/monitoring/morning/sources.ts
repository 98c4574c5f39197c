import { computed, type Component } from 'vue'
import type { Topic } from '@/api/words'
import { useSession } from '@/frame/session'
import type StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'

export interface MorningItem { id: string, title: string, place: string, state: InstanceType<typeof StateTag>['$props'], note: string, done: boolean }

/** Another feature's share of the morning list: the default export of its `morning-source.ts`. */
export interface MorningSource {
  name: string
  permission: Parameters<ReturnType<typeof useSession>['may']>[0]
  topics: readonly Topic[]
  /** The page of all its matters. */
  path: string
  /** The open matters and those that were decided today, the gravest first. */
  load: () => Promise<MorningItem[]>
  /** Takes `id` and emits `done`. */
  detail: Component
}

const ITEMS_PER_DAY = 5
const sources = Object.values(import.meta.glob<MorningSource>('../../**/morning-source.ts', { eager: true, import: 'default' }))

/** Selects today's few items. Items decided today keep their places, so no further matter moves up and the list can be finished. */
function pickTodayItems(items: readonly MorningItem[]) {
  const done = items.filter(one => one.done).slice(0, ITEMS_PER_DAY)
  const open = items.filter(one => !one.done).slice(0, ITEMS_PER_DAY - done.length)
  return items.filter(one => done.includes(one) || open.includes(one))
}

/** The sources that the user may see, each with today's matters and the number of its other open matters. */
export function useMorningSources() {
  const session = useSession()
  const sourceLoads = sources.filter(source => session.may(source.permission)).map(source => {
    const load = useLoad(source.load)
    useLive([...source.topics], () => void load.reload(), 5_000)
    return { source, load }
  })
  return computed(() => sourceLoads.map(({ source, load }) => {
    const all = load.data.value ?? []
    const items = pickTodayItems(all)
    return { ...source, items, more: all.filter(one => !one.done && !items.includes(one)).length, problem: load.problem.value, reload: load.reload }
  }).filter(source => source.items.length > 0 || source.problem))
}
