import { ref } from 'vue'
import { onSignedOut } from '@/api/client'
import type { Answer } from '@/api/served'
import { toMillis } from '@/ui/format'
import { heard } from './clock'

/** Whether the server answered the last probe. A network that cannot reach the server does not count. */
export const online = ref(false)

/** The server no longer recognises this session. Unsent data stays on the phone until somebody signs in. */
export const signedOut = ref(false)
onSignedOut(() => { signedOut.value = true })

/** The server's date is awaiting confirmation. The server then reports no time, so the phone uses its own and works as if offline. */
export const clockHeld = ref(false)

/** Asks the server for its time. */
export async function probe() {
  const [askedAt, controller] = [Date.now(), new AbortController()]
  const timer = setTimeout(() => controller.abort(), 8000)
  try {
    const answer = await fetch('/api/field/now', { headers: { 'X-Unasked': '1' }, signal: controller.signal })
    const body = await answer.json() as Answer<'/api/field/now'> & { code?: string }
    clockHeld.value = body.code === 'clock-held'
    const time = answer.ok ? toMillis(body.now) : NaN
    if (!Number.isNaN(time)) heard(time, askedAt)
    online.value = !Number.isNaN(time)
  } catch {
    online.value = clockHeld.value = false
  } finally {
    clearTimeout(timer)
  }
}

/** Keeps {@link online} up to date while the app is on the screen. */
export function watchLink() {
  let beats = 0
  const probeIfVisible = () => { if (!document.hidden) void probe() }
  addEventListener('online', probeIfVisible)
  addEventListener('offline', () => { online.value = false })
  document.addEventListener('visibilitychange', probeIfVisible)
  setInterval(() => { if (!online.value || ++beats % 6 === 0) probeIfVisible() }, 5000)
  probeIfVisible()
}
