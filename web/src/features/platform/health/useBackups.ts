import { get } from '@/api/client'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useAgain } from './again'

/** The backups and how they stand; looked at every second while one is made or checked. */
export function useBackups() {
  const load = useLoad(() => get('/api/backups'))
  useLive('backups', () => void load.reload())
  useAgain(30, load.reload)
  useAgain(1, () => load.data.value?.doing && !load.loading.value && load.reload())
  return load
}
