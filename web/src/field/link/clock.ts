import { ref } from 'vue'
import { isoText } from '@/ui/format'

const minute = 60_000
const readStored = (name: string) => { const text = localStorage.getItem(`field.${name}`); return text === null ? null : Number(text) }

/** Milliseconds that the server's clock was ahead of the phone's at the last contact; null when the phone's clock was set since. */
export const offset = ref(readStored('offset'))
let guessedOffset = readStored('guess') ?? 0

function storeOffset(measured: number | null, guessed: number) {
  [offset.value, guessedOffset] = [measured, guessed]
  if (measured === null) localStorage.removeItem('field.offset')
  else localStorage.setItem('field.offset', String(measured))
  localStorage.setItem('field.guess', String(guessed))
}

/** Records the time that the server reported, in response to a request sent at `askedAt` by the phone's clock. */
export function heard(server: number, askedAt: number) {
  // The server read its clock at some point during the round trip. Assuming the end of the trip never dates a note in the server's future.
  const ahead = server - Date.now()
  if (Date.now() - askedAt > 10_000) return
  storeOffset(ahead, ahead)
  localStorage.setItem('field.latest', String(server))
}

/** The best estimate of the true time, in Unix milliseconds. It does not run backwards when the phone's clock is set back. */
export function now() {
  const [device, latest] = [Date.now(), readStored('latest') ?? 0]
  if (device + guessedOffset < latest - minute) storeOffset(null, device >= latest ? 0 : latest - device)
  const best = Math.max(device + guessedOffset, latest)
  localStorage.setItem('field.latest', String(best))
  return best
}

/** The time on the phone's own clock, with its known offset from the server's. */
export const clocks = (): { device: string, offset: number | null } => ({ device: isoText(), offset: offset.value })
