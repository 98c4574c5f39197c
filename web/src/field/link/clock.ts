import { ref } from 'vue'
import { isoText } from '@/ui/format'

const minute = 60_000
const kept = (name: string) => { const text = localStorage.getItem(`field.${name}`); return text === null ? null : Number(text) }

/** Milliseconds that the server's clock was ahead of the phone's at the last contact; null when the phone's clock was set since. */
export const offset = ref(kept('offset'))
let guess = kept('guess') ?? 0

function remember(measured: number | null, guessed: number) {
  [offset.value, guess] = [measured, guessed]
  if (measured === null) localStorage.removeItem('field.offset')
  else localStorage.setItem('field.offset', String(measured))
  localStorage.setItem('field.guess', String(guessed))
}

/** The server said its time, in answer to a question asked at `asked` by the phone's clock. */
export function heard(server: number, asked: number) {
  // The server's time lies somewhere within the round trip: the later end never puts a note into the server's future.
  const ahead = server - Date.now()
  if (Date.now() - asked > 10_000) return
  remember(ahead, ahead)
  localStorage.setItem('field.latest', String(server))
}

/** The best knowledge of the true time, in Unix milliseconds. It does not run backwards when the phone's clock is set back. */
export function now() {
  const [device, latest] = [Date.now(), kept('latest') ?? 0]
  if (device + guess < latest - minute) remember(null, device >= latest ? 0 : latest - device)
  const best = Math.max(device + guess, latest)
  localStorage.setItem('field.latest', String(best))
  return best
}

/** What the phone's own clock says, beside how wrong it is known to be. */
export const clocks = (): { device: string, offset: number | null } => ({ device: isoText(), offset: offset.value })
