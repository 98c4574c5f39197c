import { watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { linked } from '../site/trips'
import { pack } from '../tasks/pack'
import { shelved } from '../vault/shelved'

/** The legal wording for orders to rectify; null until the phone has been online once. */
export const wording = shelved<Schemas['OrderWordingEdition'] | null>('order wording', null)

const hour = 3_600_000
let askedAt = -hour

watch(pack, async () => {
  if (!wording.now.value) await wording.change()
  if (!linked() || performance.now() - askedAt < hour) return
  askedAt = performance.now()
  try {
    const freshEdition = await get('/api/field/order-wording', { have: wording.now.value?.digest })
    if (freshEdition.content) await wording.change(() => freshEdition)
  } catch {
    // If the request fails, the copy on the phone is used until the next pack arrives.
    askedAt = -hour
  }
})
