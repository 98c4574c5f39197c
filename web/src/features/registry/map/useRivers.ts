import { computed, watch } from 'vue'
import { get } from '@/api/client'
import type { MapLine } from '@/ui/map/points'
import type { Place } from '@/ui/map/reach'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import type { MapView } from './view'

/** Loads the rivers drawn under the sources while their layer is on, and the reaches that flow to the ring's centre while the upstream filter is on. */
export function useRivers(view: MapView) {
  const showsRivers = computed(() => Boolean(view.river) || view.layers.split(',').includes('rivers'))
  const load = useLoad(async () => (showsRivers.value ? get('/api/rivers', { within: (view.river && view.within) || undefined }) : undefined))
  watch(() => [showsRivers.value, view.river && view.within], () => void load.reload())
  useLive('rivers', () => void load.reload())

  const lines = computed<MapLine[]>(() => (showsRivers.value && load.data.value
    ? [
        ...load.data.value.upstream.map(corners => ({ name: '', corners: corners as Place[], strong: true })),
        ...load.data.value.reaches.map(({ water, line }) => ({ name: water, corners: line as Place[] })),
      ]
    : []))
  /** The attribution that the providers of the data require. */
  const credits = computed(() => (showsRivers.value ? load.data.value?.credits ?? [] : []).join('；'))
  const whyNone = computed(() => (view.river ? load.data.value?.whyNone ?? '' : ''))
  return { lines, credits, whyNone, count: computed(() => load.data.value?.reaches.length ?? 0) }
}
