import { computed } from 'vue'
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'
import type { Choices } from '../library/choices'

/** Organisations that may own equipment. */
export function useHolders() {
  const { data } = useLoad(() => get('/api/equipment/holders'))
  return computed<Choices>(() => Object.fromEntries(data.value?.map(one => [one.id, one.name]) ?? []))
}

/** Kinds bear their parts in brackets; a label or a bar has room for the name alone. */
export const shortKind = (name: string) => name.replace(/（.{9,}）$/, '')
