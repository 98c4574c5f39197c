import { useIntervalFn } from '@vueuse/core'
import { onActivated, onDeactivated } from 'vue'
import { byItself } from '@/api/client'

/** Polls every few seconds while the page is visible, for data that changes without a live notification. */
export function useAgain(seconds: number, refresh: () => unknown) {
  const { pause, resume } = useIntervalFn(() => { if (!document.hidden) void byItself(() => void refresh()) }, seconds * 1_000)
  onActivated(resume)
  onDeactivated(pause)
}
