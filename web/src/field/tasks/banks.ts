import { shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import type { Answer } from '@/api/served'
import { keep, kept } from '../vault/shelf'
import { pack } from './pack'

/** Interview questions by violation. They are downloaded again with each pack. */
export const banks = shallowRef<Answer<'/api/question-banks'>>([])

watch(pack, async () => {
  banks.value = await kept<typeof banks.value>('banks') ?? []
  const fresh = await get('/api/question-banks').catch(() => undefined)
  if (fresh) await keep('banks', banks.value = fresh)
})
