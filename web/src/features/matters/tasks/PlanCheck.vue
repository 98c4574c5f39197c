<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FirmPicker from '@/ui/FirmPicker.vue'
import FormField from '@/ui/FormField.vue'
import { maxLengthOf } from '@/ui/limits'
import { useLoad } from '@/ui/useLoad'

/** 派发检查 for a source: the user chooses what to inspect here, then the officers on the task's page. */
const props = defineProps<{
  /** The source to inspect. If it is omitted, the form asks for a source. */
  source?: { id: string, name: string, lists: readonly { exemptsFromVisit: boolean }[] }
  /** The environmental element of the source's discharges, if there is only one. */
  element?: string
  /** Code of the preselected matter. */
  matter?: string
}>()
const open = defineModel<boolean>('open', { required: true })
const router = useRouter()
const clueOptions = useLoad(() => get('/api/clues/sources'))
const firmId = ref<string | null>(null)
const pickedSource = useLoad(async () => (firmId.value ? get(`/api/sources/${firmId.value}`) : undefined), false)
const enterpriseId = computed(() => props.source?.id ?? firmId.value ?? '')
const catalogue = useLoad(() => get('/api/tasks/matters', { enterpriseId: enterpriseId.value }), false)
const isExempt = computed(() => (props.source ?? pickedSource.data.value)?.lists.some(list => list.exemptsFromVisit) ?? false)
const model = ref({ element: '', matter: '', matters: [] as string[], offSite: false })
watch(open, now => {
  if (!now) return
  model.value = { element: props.element ?? '', matter: '', matters: props.matter ? [props.matter] : [], offSite: isExempt.value }
  firmId.value = null
  void catalogue.reload()
})
watch(firmId, () => Promise.all([pickedSource.reload(), catalogue.reload()]))
watch(isExempt, now => { model.value.offSite = now })
/** The matters that concern this source come first. */
const matters = computed(() => [...catalogue.data.value ?? []].sort((one, other) => Number(other.concerns) - Number(one.concerns)))
watch(() => model.value.matters, ([first]) => { model.value.element ||= matters.value.find(one => one.code === first)?.element ?? '' })

async function save() {
  const task = await call('POST', '/api/tasks', { ...model.value, enterpriseId: enterpriseId.value })
  await router.push(`/tasks/${task.id}?act=dispatch`)
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="source ? `派发检查：${source.name}` : '新建任务'" verb="发起任务"
    :next="model.offSite ? '执法人员看数据和材料，不占用检查次数。' : '任务列入待派发，接着选择检查日期和两名执法人员。'" :save="save">
    <FormField v-if="!source" v-slot="{ id }" field="enterpriseId" label="检查对象" required><FirmPicker :id="id" v-model="firmId" /></FormField>
    <FormField field="offSite" label="检查方式" required :hint="isExempt ? '这家企业在正面清单内，没有线索的不到现场。' : undefined">
      <el-radio-group v-model="model.offSite" aria-label="检查方式" :disabled="isExempt">
        <el-radio-button :value="false">现场</el-radio-button><el-radio-button :value="true">非现场</el-radio-button>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" field="matters" label="目录中的事项" hint="可以选几项，一次查完；各项的问题合并进现场检查表。">
      <el-select :id="id" v-model="model.matters" multiple placeholder="请选择">
        <el-option v-for="one in matters" :key="one.code" :value="one.code" :label="`${one.name}${one.concerns ? '' : '（一般不适用）'}`" />
      </el-select>
    </FormField>
    <FormField field="element" label="环境要素" required>
      <el-radio-group v-model="model.element" aria-label="环境要素">
        <el-radio v-for="one in clueOptions.data.value?.elements ?? []" :key="one.code" :value="one.code">{{ one.name }}</el-radio>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" field="matter" label="检查事项" :required="!model.matters.length">
      <el-input :id="id" v-model="model.matter" type="textarea" :rows="3" :maxlength="maxLengthOf('/api/tasks', 'matter')" placeholder="例如：治污设施运行、危险废物台账" />
    </FormField>
  </ActionDialog>
</template>
