import { useIntervalFn } from '@vueuse/core'
import { onActivated, onDeactivated } from 'vue'
import { byItself } from '@/api/client'
import type { Load } from '@/ui/useLoad'

/** Asks again every few minutes while the page is in front, so that an open page has the newest hour. */
export function useRenewed(load: Load<unknown>) {
  let behind = false
  onActivated(() => { behind = false })
  onDeactivated(() => { behind = true })
  useIntervalFn(() => { if (!behind && !document.hidden) void byItself(() => void load.reload()) }, 5 * 60_000)
}
