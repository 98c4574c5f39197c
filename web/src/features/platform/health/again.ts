import { useIntervalFn } from '@vueuse/core'
import { onActivated, onDeactivated } from 'vue'
import { byItself } from '@/api/client'

/** Looks again every few seconds while the page is in front: what it shows moves without any signal. */
export function useAgain(seconds: number, look: () => unknown) {
  const { pause, resume } = useIntervalFn(() => { if (!document.hidden) void byItself(() => void look()) }, seconds * 1_000)
  onActivated(resume)
  onDeactivated(pause)
}
