import { computed } from 'vue'
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'

/** Display names, keyed by the value that is sent to the server. */
export type Choices = Record<string, string>

/** The kinds of the standard, 标配 first. */
export function useKinds() {
  const { data } = useLoad(() => get('/api/equipment-kinds'))
  return computed<Choices>(() => Object.fromEntries(data.value?.map(kind => [kind.code, kind.name]) ?? []))
}
