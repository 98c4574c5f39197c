import { useTimeoutFn } from '@vueuse/core'
import { computed, onActivated, onDeactivated, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import type { Answer } from '@/api/served'
import { useLoad } from '@/ui/useLoad'
import { useUnloadWarning } from '@/ui/useUnloadWarning'

export type Field = NonNullable<Answer<'/api/corrections/of/{id}'>['thing']>['fields'][number]

/** The value of a field as its control holds it. */
function held({ control, value }: Field): unknown {
  if (control === 'flag') return value === 'true'
  return control === 'number' ? (value === '' ? null : Number(value)) : value
}

const written = (value: unknown) => (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '')

/** One correction while it is filled in. Whenever something changes, the server is asked what would follow from it. */
export function useCorrection(id: string, first: { field?: string, withdraws: boolean }) {
  const load = useLoad(() => get(`/api/corrections/of/${id}`, { fields: true }))
  const fields = computed(() => load.data.value?.thing?.fields ?? [])
  const purpose = ref<'correct' | 'withdraw'>(first.withdraws ? 'withdraw' : 'correct')
  const opened = ref<string[]>([])
  const values = ref<Record<string, unknown>>({})
  const declined = ref<string[]>([])
  const preview = shallowRef<Answer<'/api/corrections/preview', 'post'>>()
  const problem = shallowRef<Problem>()
  const asking = ref(false)

  function open(field: Field) {
    // The flag of a part is an order, such as to withdraw a payment.
    values.value[field.key] = field.of && field.control === 'flag' ? true : held(field)
    opened.value.push(field.key)
  }
  watch(load.data, (offer, before) => {
    if (!offer || before) return
    if (!offer.corrects) purpose.value = 'withdraw'
    const wanted = fields.value.find(field => field.key === first.field) ?? (fields.value.length === 1 ? fields.value[0] : undefined)
    if (wanted) open(wanted)
  })

  const changed = computed(() => fields.value
    .filter(field => opened.value.includes(field.key) && written(values.value[field.key]) !== field.value)
    .map(field => ({ key: field.key, value: written(values.value[field.key]) })))
  const wish = computed(() => ({
    objectId: id,
    version: load.data.value?.thing?.version ?? 0,
    purpose: purpose.value,
    values: purpose.value === 'correct' ? changed.value : [],
    declined: declined.value,
  }))

  let turn = 0
  const delayedAsk = useTimeoutFn((mine: number) => void ask(mine), 300, { immediate: false })
  async function ask(mine: number) {
    const answer = await call('POST', '/api/corrections/preview', wish.value).then(shown => ({ shown }), (thrown: unknown) => ({ why: asProblem(thrown) }))
    if (mine !== turn) return
    ;[preview.value, problem.value, asking.value] = ['shown' in answer ? answer.shown : undefined, 'why' in answer ? answer.why : undefined, false]
    if (problem.value?.changedByOther) void load.reload()
  }
  watch(wish, now => {
    delayedAsk.stop()
    const mine = ++turn
    asking.value = Boolean(load.data.value?.thing) && (now.purpose === 'withdraw' ? Boolean(load.data.value?.withdraws) : now.values.length > 0)
    if (asking.value) delayedAsk.start(mine)
    else [preview.value, problem.value] = [undefined, undefined]
  })
  let visible = true
  onActivated(() => {
    visible = true
    if (load.data.value) void load.reload()
  })
  onDeactivated(() => { visible = false })
  useUnloadWarning(() => visible && changed.value.length > 0)

  return { load, fields, purpose, opened, open, values, declined, wish, preview, problem, asking }
}
