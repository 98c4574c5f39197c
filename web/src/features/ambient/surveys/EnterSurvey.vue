<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas, StoredFile } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FileUpload from '@/ui/FileUpload.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import SurveyPreview from './SurveyPreview.vue'

/** 登记走航: the instrument's file is read and previewed before the track is stored. */
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [id: string] }>()
const datums = { cgcs2000: 'WGS-84、CGCS2000（卫星定位）', gcj02: 'GCJ-02（高德、腾讯）', bd09: 'BD-09（百度）' }

const blankForm = () => ({
  name: '', craft: 'vehicle' as Schemas['SurveyCraft'], datum: 'cgcs2000' as Schemas['Datum'], files: [] as StoredFile[], device: '',
  windFrom: null as number | null,
})
const model = ref(blankForm())
watch(open, now => { if (now) model.value = blankForm() })

const fileId = computed(() => model.value.files[0]?.id)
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

const check = () => ({
  name: model.value.name.trim() ? undefined : ['请填写名称。'],
  fileIds: !fileId.value ? ['请上传数据文件。'] : preview.loading.value ? ['文件还在读取，请核对轨迹后再登记。'] : undefined,
})
let createdId = ''
async function save() {
  const { files, ...rest } = model.value
  createdId = (await call('POST', '/api/surveys', { ...rest, fileIds: files.map(file => file.id), columns: columns.value })).id
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="登记走航" verb="登记" :save="save" :check="check" @done="emit('done', createdId)">
    <FormField v-slot="{ id }" field="fileIds" label="数据文件" required hint="csv 或 xlsx：有时间、经度、纬度，每个因子一列，如“TVOC(ppb)”">
      <FileUpload :id="id" v-model="model.files" :multiple="false" />
    </FormField>
    <FormField v-slot="{ id }" field="name" label="名称" required>
      <el-input :id="id" v-model="model.name" maxlength="60" placeholder="例如：工业园夜间走航" />
    </FormField>
    <FormField v-slot="{ id }" field="craft" label="方式" required>
      <el-select :id="id" v-model="model.craft">
        <el-option v-for="({ word }, key) in words.SurveyCraft" :key="key" :value="key" :label="word" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="datum" label="坐标系" required hint="仪器自带的定位一般是 WGS-84；从高德、百度地图导出的不是">
      <el-select :id="id" v-model="model.datum"><el-option v-for="(word, key) in datums" :key="key" :value="key" :label="word" /></el-select>
    </FormField>
    <FormField v-slot="{ id }" field="device" label="设备"><el-input :id="id" v-model="model.device" maxlength="60" /></FormField>
    <FormField v-slot="{ id }" field="windFrom" label="风向（度）" hint="风的来向，北为0、东为90。文件里有风向，或者附近有空气站时可以不填">
      <el-input-number :id="id" v-model="model.windFrom" :controls="false" />
    </FormField>
    <template #beside><SurveyPreview :load="preview" @choose="setColumnUse" /></template>
  </ActionDialog>
</template>
