<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import { choicesFrom, fieldsIn, validateFields } from '@/ui/formOptions'
import RequestFields from '@/ui/RequestFields.vue'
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
const model = ref({ enterpriseId: null as string | null, element: '', matter: '', matters: [] as string[], offSite: false })
const firmId = computed(() => model.value.enterpriseId)
const pickedSource = useLoad(async () => (firmId.value ? get(`/api/sources/${firmId.value}`) : undefined), false)
const enterpriseId = computed(() => props.source?.id ?? firmId.value ?? '')
const catalogue = useLoad(() => get('/api/tasks/matters', { enterpriseId: enterpriseId.value }), false)
const isExempt = computed(() => (props.source ?? pickedSource.data.value)?.lists.some(list => list.exemptsFromVisit) ?? false)
watch(open, now => {
  if (!now) return
  model.value = { enterpriseId: null, element: props.element ?? '', matter: '', matters: props.matter ? [props.matter] : [], offSite: isExempt.value }
  void catalogue.reload()
}, { immediate: true })
watch(firmId, () => Promise.all([pickedSource.reload(), catalogue.reload()]))
watch(isExempt, now => { model.value.offSite = now })
/** The matters that concern this source come first. */
const matters = computed(() => [...catalogue.data.value ?? []].sort((one, other) => Number(other.concerns) - Number(one.concerns)))
watch(() => model.value.matters, ([first]) => { model.value.element ||= matters.value.find(one => one.code === first)?.element ?? '' })

const fields = computed(() => fieldsIn({
  path: '/api/tasks',
  order: ['enterpriseId', 'offSite', 'matters'],
  overrides: {
    enterpriseId: props.source ? null : {},
    offSite: { hint: isExempt.value ? '该企业在正面清单内，无线索时不开展现场检查。' : '' },
    matters: { choices: Object.fromEntries(matters.value.map(one => [one.code, `${one.name}${one.concerns ? '' : '（一般不适用）'}`])) },
    element: { kind: 'radio', choices: choicesFrom(clueOptions.data.value?.elements) },
    matter: { required: !model.value.matters.length },
  },
}))

async function save() {
  const task = await call('POST', '/api/tasks', { ...model.value, enterpriseId: enterpriseId.value })
  await router.push(`/tasks/${task.id}?act=dispatch`)
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="source ? `派发检查：${source.name}` : '新建任务'" verb="发起任务"
    :next="model.offSite ? '执法人员查阅数据和材料，不占用检查次数。' : '任务列入待派发，请继续选择检查日期和两名执法人员。'" :save="save" :check="now => validateFields(fields, now)">
    <RequestFields v-model="model" :fields="fields">
      <template #offSite>
        <el-radio-group v-model="model.offSite" aria-label="检查方式" :disabled="isExempt">
          <el-radio-button :value="false">现场</el-radio-button><el-radio-button :value="true">非现场</el-radio-button>
        </el-radio-group>
      </template>
    </RequestFields>
  </ActionDialog>
</template>
