<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FirmPicker from '@/ui/FirmPicker.vue'
import FormField from '@/ui/FormField.vue'
import { maxLengthOf } from '@/ui/limits'
import { useLoad } from '@/ui/useLoad'

/** 派发检查 of a source: what to look at, then the officers on the page of the task. */
const props = defineProps<{
  /** Without it the form asks for one. */
  source?: { id: string, name: string, lists: readonly { exemptsFromVisit: boolean }[] }
  /** What the source discharges, where that is a single element. */
  element?: string
  /** Code of the matter that is chosen at first. */
  matter?: string
}>()
const open = defineModel<boolean>('open', { required: true })
const router = useRouter()
const law = useLoad(() => get('/api/clues/sources'))
const firm = ref<string | null>(null)
const picked = useLoad(async () => (firm.value ? get(`/api/sources/${firm.value}`) : undefined), false)
const enterpriseId = computed(() => props.source?.id ?? firm.value ?? '')
const catalogue = useLoad(() => get('/api/tasks/matters', { enterpriseId: enterpriseId.value }), false)
const exempt = computed(() => (props.source ?? picked.data.value)?.lists.some(list => list.exemptsFromVisit) ?? false)
const model = ref({ element: '', matter: '', matters: [] as string[], offSite: false })
watch(open, now => {
  if (!now) return
  model.value = { element: props.element ?? '', matter: '', matters: props.matter ? [props.matter] : [], offSite: exempt.value }
  firm.value = null
  void catalogue.reload()
})
watch(firm, () => Promise.all([picked.reload(), catalogue.reload()]))
watch(exempt, now => { model.value.offSite = now })
/** Those that concern this source come first. */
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
    <FormField v-if="!source" v-slot="{ id }" field="enterpriseId" label="检查对象" required><FirmPicker :id="id" v-model="firm" /></FormField>
    <FormField field="offSite" label="检查方式" required :hint="exempt ? '这家企业在正面清单内，没有线索的不到现场。' : undefined">
      <el-radio-group v-model="model.offSite" aria-label="检查方式" :disabled="exempt">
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
        <el-radio v-for="one in law.data.value?.elements ?? []" :key="one.code" :value="one.code">{{ one.name }}</el-radio>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" field="matter" label="检查事项" :required="!model.matters.length">
      <el-input :id="id" v-model="model.matter" type="textarea" :rows="3" :maxlength="maxLengthOf('/api/tasks', 'matter')" placeholder="例如：治污设施运行、危险废物台账" />
    </FormField>
  </ActionDialog>
</template>
