import { get } from '@/api/client'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useAgain } from './again'

/** Loads the backups and their state, polling every second while a backup is being made or checked. */
export function useBackups() {
  const load = useLoad(() => get('/api/backups'))
  useLive('backups', () => void load.reload())
  useAgain(30, load.reload)
  useAgain(1, () => load.data.value?.doing && !load.loading.value && load.reload())
  return load
}
