import { useIntervalFn } from '@vueuse/core'
import { onActivated, onDeactivated } from 'vue'
import { byItself } from '@/api/client'
import type { Load } from '@/ui/useLoad'

/** Reloads every five minutes while the page is visible, so that an open page shows the latest hour. */
export function useRenewed(load: Load<unknown>) {
  let isInactive = false
  onActivated(() => { isInactive = false })
  onDeactivated(() => { isInactive = true })
  useIntervalFn(() => { if (!isInactive && !document.hidden) void byItself(() => void load.reload()) }, 5 * 60_000)
}
