import { ref } from 'vue'
import { onSignedOut } from '@/api/client'
import type { Answer } from '@/api/served'
import { toMillis } from '@/ui/format'
import { heard } from './clock'

/** Whether the server answered when it was last asked; a network without a way to it is no use. */
export const online = ref(false)

/** The server no longer knows this session: what waits stays where it is until somebody signs in. */
export const signedOut = ref(false)
onSignedOut(() => { signedOut.value = true })

/** The date of the server waits for its confirmation. It tells no time then, so the phone keeps its own and works as if offline. */
export const clockHeld = ref(false)

/** Asks the server for its time. */
export async function probe() {
  const [asked, limit] = [Date.now(), new AbortController()]
  const timer = setTimeout(() => limit.abort(), 8000)
  try {
    const answer = await fetch('/api/field/now', { headers: { 'X-Unasked': '1' }, signal: limit.signal })
    const said = await answer.json() as Answer<'/api/field/now'> & { code?: string }
    clockHeld.value = said.code === 'clock-held'
    const time = answer.ok ? toMillis(said.now) : NaN
    if (!Number.isNaN(time)) heard(time, asked)
    online.value = !Number.isNaN(time)
  } catch {
    online.value = clockHeld.value = false
  } finally {
    clearTimeout(timer)
  }
}

/** Keeps {@link online} true to the facts while the app is on the screen. */
export function watchLink() {
  let beats = 0
  const look = () => { if (!document.hidden) void probe() }
  addEventListener('online', look)
  addEventListener('offline', () => { online.value = false })
  document.addEventListener('visibilitychange', look)
  setInterval(() => { if (!online.value || ++beats % 6 === 0) look() }, 5000)
  look()
}
