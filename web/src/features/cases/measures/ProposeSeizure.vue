<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import type { CaseFileView } from '../ordinary/case'
import { blankThing } from './things'
import ThingsInput from './ThingsInput.vue'

const props = defineProps<{ file: CaseFileView }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const rules = useLoad(() => get('/api/measures/rules'))
const grounds = computed(() => rules.data.value?.grounds.filter(ground => ground.measure === 'seizure') ?? [])
const blankForm = (): Omit<Schemas['ProposeSeizureRequest'], 'version'> =>
  ({ kind: 'sealing', groundId: '', reason: '', things: [{ ...blankThing(), place: props.file.case.place }], related: false, notSeizedElsewhere: false })
const model = ref(blankForm())
watch(open, now => { if (now) model.value = blankForm() })
const save = () => call('POST', `/api/cases/${props.file.case.id}/propose-seizure`, { ...model.value, version: props.file.case.version })
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="提请查封扣押" verb="提请" next="交负责人审批；情况紧急的，提请后可以先实施。" :save="save" @done="emit('done')">
    <FormField v-slot="{ id }" field="kind" label="措施" required>
      <el-radio-group :id="id" v-model="model.kind" aria-label="措施">
        <el-radio value="sealing">查封（就地封存）</el-radio><el-radio value="impounding">扣押（移至别处）</el-radio>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" field="groundId" label="法定情形" required :hint="grounds.find(ground => ground.id === model.groundId)?.article">
      <el-select :id="id" v-model="model.groundId" placeholder="请选择">
        <el-option v-for="one in grounds" :key="one.id" :value="one.id" :label="`${one.required ? '应当' : '可以'}：${one.text}`" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="reason" label="理由" required hint="符合该情形的事实，写入决定书">
      <el-input :id="id" v-model="model.reason" type="textarea" :rows="3" maxlength="2000" />
    </FormField>
    <FormField v-slot="{ id }" field="things" label="清单" required>
      <ThingsInput :id="id" v-model="model.things" :sorts="rules.data.value?.seizableSorts ?? []" />
    </FormField>
    <FormField v-slot="{ id }" field="related" label="与本案有关" required>
      <el-checkbox :id="id" v-model="model.related">清单所列都与违法行为有关</el-checkbox>
    </FormField>
    <FormField v-slot="{ id }" field="notSeizedElsewhere" label="没有重复查封" required>
      <el-checkbox :id="id" v-model="model.notSeizedElsewhere">已核实，都没有被其他国家机关查封</el-checkbox>
    </FormField>
  </ActionDialog>
</template>
