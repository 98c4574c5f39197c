import { onActivated, onDeactivated, onUnmounted } from 'vue'
import { byItself } from '@/api/client'

/** Looks again every few seconds while the page is in front: what it shows moves without any signal. */
export function useAgain(seconds: number, look: () => unknown) {
  let timer: ReturnType<typeof setInterval> | undefined
  const stop = () => clearInterval(timer)
  function start() {
    stop()
    timer = setInterval(() => { if (!document.hidden) void byItself(() => void look()) }, seconds * 1_000)
  }
  start()
  onActivated(start)
  onDeactivated(stop)
  onUnmounted(stop)
}
