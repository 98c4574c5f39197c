import { shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import { toMillis } from '@/ui/format'
import { now } from '../link/clock'
import { online, signedOut } from '../link/link'
import { keep, kept } from '../vault/shelf'
import { store } from '../vault/store'
import { followOwner, phone, reportsOnly, stage } from '../vault/vault'
import type { Area } from './near'

// How long the stored area stays fresh. A city's whole register is too large to fetch with every task.
const freshFor = 4 * 3_600_000

/** Counties and registered sources of the area; undefined until the phone was online once. */
export const area = shallowRef<Area>()

/** Fetches the area again and stores it on the phone. */
export async function refreshArea() {
  const freshArea = await get('/api/field/surroundings')
  if (!phone.value) return
  await followOwner(freshArea.personId)
  await keep('surroundings', freshArea)
  area.value = freshArea
  if (freshArea.reportsOnly !== reportsOnly.value) await store.plain.put(phone.value = { ...phone.value, reportsOnly: freshArea.reportsOnly }, 'phone')
}

watch([stage, online, signedOut], async () => {
  if (stage.value !== 'open') return
  const stored = area.value ?? await kept<Area>('surroundings')
  area.value ??= stored
  // If the request fails, the copy on the phone is used until the next attempt.
  if (online.value && !signedOut.value && (!area.value || now() - toMillis(area.value.madeAt) > freshFor)) await refreshArea().catch(() => {})
}, { immediate: true })
