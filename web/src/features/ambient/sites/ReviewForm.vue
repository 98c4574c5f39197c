<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { Schemas } from '@/api/served'
import { choicesFrom, type FieldOverrides } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import { showSuccess } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import type { Course } from './course'

/** Declares values invalid, or valid again. */
const props = defineProps<{ id: string, name: string, course: Course, code: string, stretch?: [from: string, to: string] }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()

const restores = ref(false)
watch(open, now => { if (now) restores.value = false })
const verb = computed(() => (restores.value ? '恢复有效' : '判为无效'))
const overrides = computed((): FieldOverrides => ({
  valid: { kind: 'radio', choices: { no: '判为无效', yes: '恢复审核为无效的数值' }, onChange: ({ valid }) => { restores.value = valid === 'yes' } },
  codes: { choices: choicesFrom(props.course.factors) },
}))
function onDone(answer: unknown) {
  showSuccess(`${(answer as Schemas['ReviewValuesReviewed']).values} 个数值已${verb.value}`)
  emit('done')
}
</script>

<template>
  <RequestForm v-model:open="open" :path="`/api/sites/${id}/values/review`" :title="`审核${plainText(name)}的数据`" :verb="verb"
    next="无效的数值保留，不参与评价和统计。" :initial="{ valid: 'no', from: stretch?.[0], to: stretch?.[1], codes: [code] }" :overrides="overrides"
    :order="['valid', 'from', 'to', 'codes']" :extra-body="{ period: course.period, valid: restores }" @done="onDone" />
</template>
