import { shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import { offersOf, type Offer } from '@/ui/names'
import { online, signedOut } from '../link/link'
import { keep, kept } from '../vault/shelf'
import { reportsOnly, stage } from '../vault/vault'

/** The colleagues and units that a sample can be given to; undefined until the phone was online once. */
export const receivers = shallowRef<Offer[]>()

async function refresh() {
  const [people, units, bodies] = await Promise.all([get('/api/departments/colleagues'), get('/api/departments/offers'), get('/api/third-parties/offers')])
  receivers.value = [
    ...people.map(one => ({ name: one.name, group: one.unit })),
    ...offersOf(units, 'unit').filter(one => !one.usual),
    ...bodies.filter(one => !one.barred).map(one => ({ name: one.name, group: '第三方机构' })),
  ]
  await keep('receivers', receivers.value)
}

watch([stage, online, signedOut], async () => {
  if (stage.value !== 'open' || reportsOnly.value) return
  const stored = await kept<Offer[]>('receivers')
  receivers.value ??= stored
  // If the request fails, the copy on the phone is used until the next attempt.
  if (online.value && !signedOut.value) await refresh().catch(() => {})
}, { immediate: true })
