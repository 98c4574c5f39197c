import { shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import { toMillis } from '@/ui/format'
import { now } from '../link/clock'
import { online, signedOut } from '../link/link'
import { keep, kept } from '../vault/shelf'
import { store } from '../vault/store'
import { followOwner, phone, reportsOnly, stage } from '../vault/vault'
import type { Area } from './near'

// A city's whole register is too much to fetch with every task.
const freshFor = 4 * 3_600_000

/** Counties and registered sources of the area; undefined until the phone was online once. */
export const area = shallowRef<Area>()

/** Fetches it anew and keeps it. */
export async function refreshArea() {
  const fresh = await get('/api/field/surroundings')
  if (!phone.value) return
  await followOwner(fresh.personId)
  await keep('surroundings', fresh)
  area.value = fresh
  if (fresh.reportsOnly !== reportsOnly.value) await store.plain.put(phone.value = { ...phone.value, reportsOnly: fresh.reportsOnly }, 'phone')
}

watch([stage, online, signedOut], async () => {
  if (stage.value !== 'open') return
  const stored = area.value ?? await kept<Area>('surroundings')
  area.value ??= stored
  // What is on the phone does until the next time.
  if (online.value && !signedOut.value && (!area.value || now() - toMillis(area.value.madeAt) > freshFor)) await refreshArea().catch(() => {})
}, { immediate: true })
