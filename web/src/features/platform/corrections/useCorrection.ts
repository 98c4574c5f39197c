import { useTimeoutFn } from '@vueuse/core'
import { computed, onActivated, onDeactivated, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import type { Answer } from '@/api/served'
import { useLoad } from '@/ui/useLoad'
import { useUnloadWarning } from '@/ui/useUnloadWarning'

export type Field = NonNullable<Answer<'/api/corrections/of/{id}'>['thing']>['fields'][number]

/** Converts a field's stored value to the type that its control uses. */
function toControlValue({ control, value }: Field): unknown {
  if (control === 'flag') return value === 'true'
  return control === 'number' ? (value === '' ? null : Number(value)) : value
}

const toText = (value: unknown) => (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '')

/** State of a correction being filled in. Every change of the request (`wish`) fetches a preview of its consequences; `asking` is true meanwhile. */
export function useCorrection(id: string, initialChoice: { field?: string, withdraws: boolean }) {
  const load = useLoad(() => get(`/api/corrections/of/${id}`, { fields: true }))
  const fields = computed(() => load.data.value?.thing?.fields ?? [])
  const purpose = ref<'correct' | 'withdraw'>(initialChoice.withdraws ? 'withdraw' : 'correct')
  const opened = ref<string[]>([])
  const values = ref<Record<string, unknown>>({})
  const declined = ref<string[]>([])
  const preview = shallowRef<Answer<'/api/corrections/preview', 'post'>>()
  const problem = shallowRef<Problem>()
  const asking = ref(false)

  function open(field: Field) {
    // A flag on a part is a command, such as withdrawing a payment, so it starts switched on.
    values.value[field.key] = field.of && field.control === 'flag' ? true : toControlValue(field)
    opened.value.push(field.key)
  }
  watch(load.data, (offer, before) => {
    if (!offer || before) return
    if (!offer.corrects) purpose.value = 'withdraw'
    const initialField = fields.value.find(field => field.key === initialChoice.field) ?? (fields.value.length === 1 ? fields.value[0] : undefined)
    if (initialField) open(initialField)
  })

  const changedValues = computed(() => fields.value
    .filter(field => opened.value.includes(field.key) && toText(values.value[field.key]) !== field.value)
    .map(field => ({ key: field.key, value: toText(values.value[field.key]) })))
  const wish = computed(() => ({
    objectId: id,
    version: load.data.value?.thing?.version ?? 0,
    purpose: purpose.value,
    values: purpose.value === 'correct' ? changedValues.value : [],
    declined: declined.value,
  }))

  let latestRequest = 0
  const previewTimer = useTimeoutFn((requestNo: number) => void loadPreview(requestNo), 300, { immediate: false })
  async function loadPreview(requestNo: number) {
    const answer = await call('POST', '/api/corrections/preview', wish.value).then(shown => ({ shown }), (thrown: unknown) => ({ why: asProblem(thrown) }))
    if (requestNo !== latestRequest) return
    ;[preview.value, problem.value, asking.value] = ['shown' in answer ? answer.shown : undefined, 'why' in answer ? answer.why : undefined, false]
    if (problem.value?.changedByOther) void load.reload()
  }
  watch(wish, now => {
    previewTimer.stop()
    const requestNo = ++latestRequest
    asking.value = Boolean(load.data.value?.thing) && (now.purpose === 'withdraw' ? Boolean(load.data.value?.withdraws) : now.values.length > 0)
    if (asking.value) previewTimer.start(requestNo)
    else [preview.value, problem.value] = [undefined, undefined]
  })
  let visible = true
  onActivated(() => {
    visible = true
    if (load.data.value) void load.reload()
  })
  onDeactivated(() => { visible = false })
  useUnloadWarning(() => visible && changedValues.value.length > 0)

  return { load, fields, purpose, opened, open, values, declined, wish, preview, problem, asking }
}
