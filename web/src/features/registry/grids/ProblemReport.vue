<script setup lang="ts">
import { ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { StoredFile } from '@/api/served'
import { whereAmI } from '@/features/matters/tasks/task'
import ActionDialog from '@/ui/ActionDialog.vue'
import FileUpload from '@/ui/FileUpload.vue'
import FirmPicker from '@/ui/FirmPicker.vue'
import FormField from '@/ui/FormField.vue'
import { maxLengthOf } from '@/ui/limits'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { isoText } from '@/ui/format'

/** 上报问题 during a patrol: a photo, the place and a description. The clue's grid, time and source are already known. */
const props = defineProps<{ patrol: string }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()

const emptyForm = () => ({ files: [] as StoredFile[], content: '', element: '', place: '', enterpriseId: '' })
const model = ref(emptyForm())
const position = ref<{ longitude: number | null, latitude: number | null }>()
const clueChoices = useLoad(() => get('/api/clues/sources'))

watch(open, async now => {
  if (!now) return
  model.value = emptyForm()
  const { longitude, latitude, accuracy } = await whereAmI()
  position.value = { longitude, latitude }
  // Keeps a place that the user typed before the position arrived.
  if (longitude !== null && latitude !== null && !model.value.place)
    model.value.place = `东经 ${longitude.toFixed(5)}，北纬 ${latitude.toFixed(5)}（误差约 ${Math.ceil(accuracy ?? 0)} 米）`
})

async function save() {
  const { files, enterpriseId, ...fields } = model.value
  const clue = await call('POST', '/api/clues', {
    ...fields, ...position.value,
    patrolId: props.patrol, sourceCode: 'routine_inspection', sourceSubcode: 'grid', foundAt: isoText(), fileIds: files.map(file => file.id),
    enterpriseId: enterpriseId || null, outletId: null, target: null, division: null,
  })
  showSuccess(`已上报，线索 ${clue.number}`)
}
const check = (now: ReturnType<typeof emptyForm>) => ({
  content: now.content.trim() ? undefined : ['请填写现场情况。'], element: now.element ? undefined : ['请选择环境要素。'],
  place: now.place.trim() || now.enterpriseId ? undefined : ['请填写地点。'],
})
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="上报问题" verb="上报" next="登记为线索，由执法人员核实。" :save="save" :check="check" @done="emit('done')">
    <FormField v-slot="{ id }" field="fileIds" label="照片"><FileUpload :id="id" v-model="model.files" /></FormField>
    <FormField v-slot="{ id }" field="content" label="情况" required>
      <el-input :id="id" v-model="model.content" type="textarea" :rows="3" :maxlength="maxLengthOf('/api/clues', 'content')"
        placeholder="现场情况，例如：砂石露天堆放，未覆盖" />
    </FormField>
    <FormField field="element" label="环境要素" required>
      <el-radio-group v-model="model.element" aria-label="环境要素">
        <el-radio v-for="one in clueChoices.data.value?.elements ?? []" :key="one.code" :value="one.code">{{ one.name }}</el-radio>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" field="place" label="地点" :required="!model.enterpriseId" hint="已获取手机定位时，可补充路名和门牌。">
      <el-input :id="id" v-model="model.place" :maxlength="maxLengthOf('/api/clues', 'place')" />
    </FormField>
    <FormField v-slot="{ id }" field="enterpriseId" label="涉及的企业" hint="如不清楚，可不填。">
      <FirmPicker :id="id" :model-value="model.enterpriseId" @update:model-value="firm => { model.enterpriseId = firm ?? '' }" />
    </FormField>
  </ActionDialog>
</template>
