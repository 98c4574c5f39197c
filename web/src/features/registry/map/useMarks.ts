import { computed, watch } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import type { MapArea } from '@/ui/map/points'
import type { Place } from '@/ui/map/reach'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { layers, pointOf } from './marks'
import type { MapView } from './view'

/** The layers that are switched on, as the map draws them. */
export function useMarks(view: MapView) {
  const session = useSession()
  const isOn = (key: string, duty: string) => view.layers.split(',').includes(key) && session.may(duty)
  const withGrids = computed(() => isOn('grids', 'readClues'))
  const load = useLoad(async () => {
    const [marks, grids, water, noise] = await Promise.all([
      Promise.all(layers.filter(layer => isOn(layer.key, layer.duty))
        .map(async layer => ({ layer, ...await layer.read(view.division || undefined, view.day || undefined) }))),
      withGrids.value ? get('/api/grids/borders') : [],
      isOn('water-zones', 'readSources') ? get('/api/zones', { water: true }) : [],
      isOn('noise-zones', 'readSources') ? get('/api/zones', { water: false }) : [],
    ])
    return { marks, grids, water, noise }
  })
  watch(() => [view.layers, view.division, view.day], () => void load.reload())
  useLive(['clues', 'complaints', 'tasks', 'grids', 'zones'], () => void load.reload())

  const loadedLayers = computed(() => load.data.value?.marks ?? [])
  const hours = computed(() =>
    Math.max(0, ...loadedLayers.value.flatMap(({ marks }) => marks.flatMap(mark => mark.items.map(item => item.hours?.length ?? 0)))))
  const hour = computed(() => (view.hour === '' ? undefined : Number(view.hour)))
  const points = computed(() => loadedLayers.value.flatMap(({ layer, marks }) => marks.map(mark => pointOf(mark, layer, hour.value))))
  const areas = computed<MapArea[]>(() =>
    (['grids', 'water', 'noise'] as const).flatMap(key => [...load.data.value?.[key] ?? []])
      .map(({ id, name, rings }) => ({ id, name, rings: rings as Place[][] })))
  const notes = computed<Record<string, string>>(() => ({
    ...Object.fromEntries(loadedLayers.value.map(({ layer, marks, withoutPlace }) =>
      [layer.key, `${marks.reduce((sum, mark) => sum + mark.items.length, 0)}${withoutPlace ? `，另有 ${withoutPlace} 无坐标` : ''}`])),
    'grids': String(load.data.value?.grids.length),
    'water-zones': String(load.data.value?.water.length),
    'noise-zones': String(load.data.value?.noise.length),
  }))
  const chosen = computed(() => loadedLayers.value.flatMap(one => one.marks).find(mark => mark.id === view.source))
  /** The day whose data colours the outlets; undefined while their layer is off. */
  const day = computed(() => loadedLayers.value.find(({ layer }) => layer.key === 'outlets')?.day)
  return { points, areas, notes, chosen, withGrids, hours, hour, day, problem: load.problem }
}
