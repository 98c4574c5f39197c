import { computed } from 'vue'
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'
import type { Choices } from '../library/choices'

/** Organisations that may own equipment. */
export function useHolders() {
  const { data } = useLoad(() => get('/api/equipment/holders'))
  return computed<Choices>(() => Object.fromEntries(data.value?.map(one => [one.id, one.name]) ?? []))
}

/** The name of a kind lists its parts in brackets. A label or a chart bar has room only for the name itself. */
export const shortKind = (name: string) => name.replace(/（.{9,}）$/, '')
