import { onScopeDispose, reactive, watch } from 'vue'

const SLIDE_MS = 15_000
const HOLD_MS = 2 * 60_000

const overview = { county: '', drilled: '', page: 0 }

/** The current view of the screen. A view that somebody clicked stays for two minutes; then the screen resets itself and the slide show resumes. */
export function useLook(counties: () => readonly string[], touring: () => boolean) {
  const look = reactive({ ...overview })
  let timer: ReturnType<typeof setTimeout> | undefined

  function show(to: Partial<typeof overview>, duration: number | undefined, then: () => void) {
    Object.assign(look, to)
    clearTimeout(timer)
    if (duration) timer = setTimeout(then, duration)
  }
  const showSlide = (county: string) =>
    show({ ...overview, county }, touring() ? SLIDE_MS : undefined, () => showSlide(counties()[counties().indexOf(county) + 1] ?? ''))
  const rest = () => showSlide('')
  const hold = (to: Partial<typeof overview>) => show(to, HOLD_MS, rest)

  watch(touring, rest, { immediate: true })
  onScopeDispose(() => clearTimeout(timer))
  return { look, hold, rest }
}
