import { onScopeDispose, reactive, watch } from 'vue'

const SLIDE = 15_000
const HELD = 2 * 60_000

const whole = { county: '', drilled: '', page: 0 }

/** Where the screen looks. What somebody clicked stays two minutes; then it goes back by itself, and on with the slide show. */
export function useLook(counties: () => readonly string[], touring: () => boolean) {
  const look = reactive({ ...whole })
  let timer: ReturnType<typeof setTimeout> | undefined

  function show(to: Partial<typeof whole>, stays: number | undefined, then: () => void) {
    Object.assign(look, to)
    clearTimeout(timer)
    if (stays) timer = setTimeout(then, stays)
  }
  const slide = (county: string) => show({ ...whole, county }, touring() ? SLIDE : undefined, () => slide(counties()[counties().indexOf(county) + 1] ?? ''))
  const rest = () => slide('')
  const hold = (to: Partial<typeof whole>) => show(to, HELD, rest)

  watch(touring, rest, { immediate: true })
  onScopeDispose(() => clearTimeout(timer))
  return { look, hold, rest }
}
