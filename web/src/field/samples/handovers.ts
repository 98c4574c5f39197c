import { computed, watch } from 'vue'
import { toMillis } from '@/ui/format'
import { letters, put, send, type Handover } from '../sending/letters'
import { Hindrance } from '../ui/feedback'
import { newId } from '../vault/seal'
import { kept } from '../vault/shelf'
import { store } from '../vault/store'
import { stage } from '../vault/vault'

/** The handovers that the server has not accepted yet. */
export const waiting = computed(() => letters.now.value.filter(one => one.kind === 'handover'))

/** Records a handover. It is on the disk when this returns, and is sent as soon as possible. */
export async function handOver(handover: Pick<Handover, 'bottle' | 'to' | 'note' | 'at'>) {
  if (stage.value !== 'open') throw new Hindrance('仅执法人员的手机可登记交接，请在电脑上登记。')
  await put({ ...handover, kind: 'handover', id: newId() })
  void send()
}

/** A handover as earlier versions stored it, in a separate queue. */
export type EarlierHandover = Pick<Handover, 'bottle' | 'to' | 'note'> & { key: string, at: string }

export const fromEarlier = ({ key, bottle, to, note, at }: EarlierHandover): Handover => ({ kind: 'handover', id: key, bottle, to, note, at: toMillis(at) })

watch(stage, async () => {
  const earlier = await kept<EarlierHandover[]>('handovers')
  if (!earlier) return
  await put(...earlier.map(fromEarlier))
  await store.shelf.delete('handovers')
}, { immediate: true })
