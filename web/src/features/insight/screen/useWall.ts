import { useEventListener, useTimeoutFn, useWindowSize } from '@vueuse/core'
import { computed } from 'vue'

const HEIGHT = 1080
const ACTIVE_MS = 8_000

/** Lays the screen out 1920 or 3840 wide and scales it to its window. Also reports whether somebody has just moved the pointer. */
export function useWall() {
  const size = useWindowSize({ listenOrientation: false })
  const wide = computed(() => size.width.value / size.height.value > 2.6)
  const stage = computed(() => {
    const width = wide.value ? 3840 : 1920
    const scale = Math.min(size.width.value / width, size.height.value / HEIGHT)
    return { width: `${width}px`, height: `${HEIGHT}px`, transform: `translate(-50%, -50%) scale(${scale})` }
  })

  const { isPending: stirred, start: markActive } = useTimeoutFn(() => {}, ACTIVE_MS)
  useEventListener(['pointermove', 'pointerdown'], () => markActive())
  return { wide, stage, stirred }
}
