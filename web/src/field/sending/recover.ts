import { watch } from 'vue'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import { fromEarlier, type EarlierHandover } from '../samples/handovers'
import { stretchOf, type Running } from '../site/recorder'
import { linked } from '../site/trips'
import { base64 } from '../vault/seal'
import { amend, forget, stranded, type Stranded } from '../vault/stranded'
import { phone } from '../vault/vault'
import { put, send, type Letter } from './letters'

function lettersIn(name: Stranded['name'], text: string): Letter[] {
  if (name === 'site.outbox') return JSON.parse(text) as Letter[]
  if (name === 'handovers') return (JSON.parse(text) as EarlierHandover[]).map(fromEarlier)
  const running = JSON.parse(text) as Running | null
  return running?.points.length ? [stretchOf(running)] : []
}

let recovering = false

/** Asks the server to decrypt unsent data stored under a lost key, and queues it under the new key. Nothing is deleted before it is in the queue. */
export async function recover() {
  if (recovering || !linked()) return
  recovering = true
  for (const { id, name, sealed, key } of stranded.value) {
    if (!key) continue
    try {
      const { text } = await call('POST', `/api/phones/${phone.value!.id}/stranded`, { key, name, sealed: base64(sealed) })
      await put(...lettersIn(name, text))
      await forget(id)
    } catch (thrown) {
      const { status, code, message } = asProblem(thrown)
      if (status === 422) await amend(id, code === 'stranded-unreadable' ? { key: undefined } : { refused: message }).catch(() => {})
    }
  }
  recovering = false
  await send()
}

watch([linked, () => stranded.value.length], () => void recover())
setInterval(() => { if (!document.hidden) void recover() }, 60_000)
