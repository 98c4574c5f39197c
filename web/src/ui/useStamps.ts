import { watch } from 'vue'
import { get } from '@/api/client'
import { useLive } from './useLive'
import { useLoad } from './useLoad'

/** The official seal status of some of the bureau's papers. A paper that has no place for a seal has no entry. */
export function useStamps(ids: () => readonly string[]) {
  const joinedIds = () => ids().join(',')
  const load = useLoad(async () => (joinedIds() ? get('/api/stamp-requests/of-papers', { ids: joinedIds() }) : []))
  watch(joinedIds, () => void load.reload())
  useLive('stamp-requests', () => void load.reload())
  const of = (id?: string | null) => load.data.value?.find(one => one.paperId === id)
  return { of, stamped: (id: string) => of(id)?.request?.state === 'stamped', reload: load.reload }
}
