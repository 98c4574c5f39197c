import { computed, shallowRef, watch, type Ref } from 'vue'
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'
import { findSource, isNamed, type Columns, type Filter } from './sources'

/** With many thousands of sources, only the first in the list arrive with names. Other names are fetched when needed: for the `near` box and for the chosen
 * source. */
export function useNames(all: Readonly<Ref<Columns>>, filter: Readonly<Ref<Filter>>, chosenId: () => string) {
  /** West, south, east, north in degrees. */
  const near = shallowRef<readonly number[]>()
  const chosenSource = computed(() => findSource(all.value, chosenId()))
  const load = useLoad(async () => {
    const place = chosenSource.value?.name === '' ? chosenSource.value.place : undefined
    const boxes = [near.value, place && [place[0] - 1e-6, place[1] - 1e-6, place[0] + 1e-6, place[1] + 1e-6]].flatMap(box => (box ? [box.join(',')] : []))
    const answers = await Promise.all(boxes.map(box => get('/api/sources/map/columns', { ...filter.value, box })))
    return new Map(answers.flatMap(answer => answer.groups).flatMap(group => group.names.map((name, number) => [group.ids[number]!, name] as const)))
  }, false)
  watch([near, chosenSource, all], () => {
    if (!isNamed(all.value) && (near.value || chosenSource.value?.name === '')) void load.reload()
  })
  return { near, names: load.data }
}
