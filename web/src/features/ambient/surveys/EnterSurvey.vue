<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas, StoredFile } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import { fieldsIn, validateFields } from '@/ui/formOptions'
import RequestFields from '@/ui/RequestFields.vue'
import { useLoad } from '@/ui/useLoad'
import SurveyPreview from './SurveyPreview.vue'

/** 登记走航: the instrument's file is read and previewed before the track is stored. */
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [id: string] }>()
const datums = { cgcs2000: 'WGS-84、CGCS2000（卫星定位）', gcj02: 'GCJ-02（高德、腾讯）', bd09: 'BD-09（百度）' }
const fields = fieldsIn({ path: '/api/surveys', order: ['fileIds'], overrides: { fileIds: { kind: 'file', required: true }, datum: { choices: datums } } })

const blankForm = () => ({
  name: '', craft: 'vehicle' as Schemas['SurveyCraft'], datum: 'cgcs2000' as Schemas['Datum'], fileIds: [] as StoredFile[], device: '',
  windFrom: null as number | null,
})
const model = ref(blankForm())
watch(open, now => { if (now) model.value = blankForm() })

const fileId = computed(() => model.value.fileIds[0]?.id)
const columns = ref<Schemas['TrackChoice'][]>([])
const preview = useLoad(async () =>
  (fileId.value ? await call('POST', '/api/surveys/preview', { fileId: fileId.value, datum: model.value.datum, columns: columns.value }) : undefined), false)
watch(fileId, () => {
  preview.data.value = undefined
  columns.value = []
})
watch(() => [columns.value, model.value.datum], () => void preview.reload())

// Assigning a use to a column removes it from the column that had it; only `factor` can be assigned to several columns.
function setColumnUse(at: number, use: Schemas['TrackUse']) {
  const now = columns.value.length ? columns.value : preview.data.value?.columns ?? []
  columns.value = now.map(one => ({ at: one.at, use: one.at === at ? use : one.use === use && use !== 'factor' ? 'unread' : one.use }))
}

const check = () => ({ fileIds: preview.loading.value ? ['文件正在读取，请核对轨迹后再登记。'] : undefined, ...validateFields(fields, model.value) })
let createdId = ''
async function save() {
  createdId = (await call('POST', '/api/surveys', { ...model.value, fileIds: [fileId.value!], columns: columns.value })).id
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="登记走航" verb="登记" :save="save" :check="check" @done="emit('done', createdId)">
    <RequestFields v-model="model" :fields="fields" />
    <template #beside><SurveyPreview :load="preview" @choose="setColumnUse" /></template>
  </ActionDialog>
</template>
