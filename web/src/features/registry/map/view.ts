import { reactive, watch } from 'vue'
import { useRouter } from 'vue-router'
import { useDivisions } from '@/frame/divisions'
import { usePage } from '@/frame/usePage'

/** The state of the map. All of it is stored in the URL, so that a colleague sees the same view. */
export interface MapView {
  division: string
  q: string
  medium: '' | 'air' | 'water'
  tag: string
  /** Comma-separated conditions of the sources to show; empty means all. */
  condition: string
  /** Comma-separated layers drawn over the sources. */
  layers: string
  /** The ring or area to search within, see `ui/map/reach`. */
  within: string
  /** Where the wind came from, in degrees for each hour. */
  wind: string
  /** `upstream`: only sources that discharge into the river upstream of the ring's centre. */
  river: string
  /** The day and hour whose data colours the outlets; empty for the latest. */
  day: string
  hour: string
  source: string
  /** Number of the base map; none for the borders alone. */
  base: string
  /** The map's position: longitude, latitude, zoom. */
  at: string
}

const keys = ['division', 'q', 'medium', 'tag', 'condition', 'layers', 'within', 'wind', 'river', 'day', 'hour', 'source', 'base', 'at'] as const

export function readView(query: Readonly<Record<string, unknown>>): MapView {
  const view = Object.fromEntries(keys.map(key => [key, typeof query[key] === 'string' ? query[key] : ''])) as unknown as MapView
  return { ...view, medium: ['air', 'water'].includes(view.medium) ? view.medium : '' }
}

/** Converts a view to a URL query, omitting default values. */
export const writeView = (view: MapView): Record<string, string> => Object.fromEntries(keys.filter(key => view[key] !== '').map(key => [key, view[key]]))

/** The view of this page, stored in its URL. It includes the region chosen in the application frame. */
export function useMapView(): MapView {
  const page = usePage()
  const router = useRouter()
  const divisions = useDivisions()
  const view = reactive(readView(page.route.query))
  if (view.division) divisions.choose(view.division)
  view.division = divisions.chosen
  watch(() => divisions.chosen, code => { view.division = code })
  // A page in the background does not change the URL.
  watch(view, () => {
    if (router.currentRoute.value.path === page.route.path) void router.replace({ path: page.route.path, query: writeView(view) })
  })
  watch(() => page.route.query, query => {
    if (Object.keys(query).length === 0) return
    Object.assign(view, readView(query))
    if (view.division !== divisions.chosen) divisions.choose(view.division)
  })
  return view
}
