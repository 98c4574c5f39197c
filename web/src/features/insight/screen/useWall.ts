import { computed, onScopeDispose, ref } from 'vue'

const HEIGHT = 1080
const STIRRED = 8_000

/** The screen is drawn 1920 or 3840 wide and scaled to its window, and knows whether somebody has just moved the pointer. */
export function useWall() {
  const size = ref({ width: innerWidth, height: innerHeight })
  const wide = computed(() => size.value.width / size.value.height > 2.6)
  const stage = computed(() => {
    const width = wide.value ? 3840 : 1920
    const scale = Math.min(size.value.width / width, size.value.height / HEIGHT)
    return { width: `${width}px`, height: `${HEIGHT}px`, transform: `translate(-50%, -50%) scale(${scale})` }
  })

  const stirred = ref(false)
  let timer: ReturnType<typeof setTimeout> | undefined
  function stir() {
    stirred.value = true
    clearTimeout(timer)
    timer = setTimeout(() => { stirred.value = false }, STIRRED)
  }
  const measure = () => { size.value = { width: innerWidth, height: innerHeight } }
  const heard = [['resize', measure], ['pointermove', stir], ['pointerdown', stir]] as const

  stir()
  for (const [event, hear] of heard) addEventListener(event, hear)
  onScopeDispose(() => {
    clearTimeout(timer)
    for (const [event, hear] of heard) removeEventListener(event, hear)
  })
  return { wide, stage, stirred }
}
