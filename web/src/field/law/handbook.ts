import { shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { dateText, DAY, paperDate, toMillis } from '@/ui/format'
import { now } from '../link/clock'
import { online, signedOut } from '../link/link'
import { keep, kept } from '../vault/shelf'
import { stage } from '../vault/vault'

export type Handbook = Schemas['HandbookModuleContent']
export type Statute = Schemas['Statute']
type Edition = Schemas['HandbookModuleEdition']

/** Laws, limits, calendar and the tables of the calculators; undefined until the phone was online once. */
export const handbook = shallowRef<Handbook>()
let digest: string | undefined

function applyEdition(edition?: Edition) {
  if (edition?.content) [handbook.value, digest] = [edition.content, edition.digest]
}

watch([stage, online, signedOut], async () => {
  if (stage.value !== 'open' && stage.value !== 'leading') return
  if (!handbook.value) applyEdition(await kept<Edition>('handbook'))
  if (!online.value || signedOut.value) return
  // If the request fails, the copy on the phone is used until the next attempt.
  const freshEdition = await get('/api/handbook', { have: digest }).catch(() => undefined)
  applyEdition(freshEdition)
  if (freshEdition?.content) await keep('handbook', freshEdition)
}, { immediate: true })

export const trustWords = { 'text': '已核对原文', 'second-hand': '引自二手资料，未核对官方原文', 'memory': '待核对原文，使用前请查阅' }

export const pathOf = (text: Statute) => `/law/texts/${encodeURIComponent(text.id)}/${text.inForceFrom}`

/** The reason why the statute is not in force today; undefined while it is in force. */
export function notInForce(text: Statute, today = dateText(now())) {
  if (text.inForceFrom > today) return `${paperDate(text.inForceFrom)}起才施行`
  if (text.inForceUntil && text.inForceUntil < today) return `${paperDate(toMillis(text.inForceUntil) + DAY)}起${text.repealedBy ? '废止' : '不再适用'}`
  return undefined
}
