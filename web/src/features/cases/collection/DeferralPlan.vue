<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import PaperPreview from '@/ui/PaperPreview.vue'
import TickList from '@/ui/TickList.vue'
import { today } from '@/ui/format'
import { yuan } from '../ordinary/case'
import { monthly, shortOf, type Step } from './plan'

/** The head's approval of a deferral or of instalments. The plan is proposed from the count, first day and interval; each line can be changed. */
const props = defineProps<{
  at: `/api/cases/${string}` | `/api/spot-penalties/${string}`
  version: number
  debt?: Schemas['Debt'] | null
}>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const owedAmount = computed(() => props.debt?.principal ?? 0)
const model = ref<{ reason: string, instalments: Step[], items: Schemas['ReviewItem'][] }>({ reason: '', instalments: [], items: [] })
const planTerms = reactive({ count: 3, first: '', months: 1 })
function proposePlan() { model.value.instalments = monthly(owedAmount.value, planTerms.count, planTerms.first, planTerms.months) }
watch(open, now => {
  if (!now) return
  // No instalment may fall before the due date set by the decision.
  const from = [props.debt?.dueOn ?? '', today()].sort()[1]!
  Object.assign(planTerms, { count: 3, first: monthly(0, 2, from)[1]!.on, months: 1 })
  Object.assign(model.value, { reason: '', items: [] })
  proposePlan()
}, { immediate: true })
watch(planTerms, proposePlan)

const shortfall = computed(() => shortOf(owedAmount.value, model.value.instalments))
const gapText = computed(() => `比尚欠罚款${shortfall.value > 0 ? '少' : '多'} ${yuan(Math.abs(shortfall.value))}`)
const check = (now: typeof model.value) => ({
  instalments: !now.instalments.every(step => step.on && step.amount) ? ['请填写每一期的日期和金额。'] : shortfall.value ? [`各期合计${gapText.value}，请调整。`] : undefined,
  reason: now.reason.trim() ? undefined : ['请填写审查意见。'],
})
const body = computed(() => ({ ...model.value, version: props.version }))
const save = () => call('POST', `${props.at}/approve-deferral`, body.value)
const preview = computed(() => `/api/previews/${props.at.startsWith('/api/cases/') ? 'case' : 'spot-penalty'}/${props.at.split('/').at(-1)}/approveDeferral`)
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="同意延期（分期）缴纳" verb="同意" next="制作通知书；各期分别设定期限，逾期分别计算加处罚款。" :save="save" :check="check"
    wide @done="emit('done')">
    <TickList v-model="model.items" :path="`${at}/approve-deferral`" />
    <div class="shape">
      <FormField v-slot="{ id }" field="count" label="期数（1 期即延期）">
        <el-input-number :id="id" v-model="planTerms.count" :min="1" :max="60" :precision="0" :value-on-clear="1" />
      </FormField>
      <FormField v-slot="{ id }" field="first" :label="planTerms.count > 1 ? '第一期的期限' : '延至'">
        <el-date-picker :id="id" v-model="planTerms.first" value-format="YYYY-MM-DD" :clearable="false" />
      </FormField>
      <FormField v-if="planTerms.count > 1" v-slot="{ id }" field="months" label="每期相隔（月）">
        <el-input-number :id="id" v-model="planTerms.months" :min="1" :max="12" :precision="0" :value-on-clear="1" />
      </FormField>
    </div>
    <FormField field="instalments" label="各期安排" hint="可逐期修改；最后一日为节假日时顺延。">
      <div class="steps">
        <p v-for="(step, nth) in model.instalments" :key="nth">
          <span>第 {{ nth + 1 }} 期</span>
          <el-date-picker v-model="step.on" value-format="YYYY-MM-DD" :clearable="false" :aria-label="`第${nth + 1}期的期限`" />
          <el-input-number v-model="step.amount" class="money" :controls="false" :min="0" :precision="2" :aria-label="`第${nth + 1}期的金额`" /> 元
        </p>
      </div>
      <p role="status"><b>合计 {{ yuan(owedAmount - shortfall) }}</b>，<span :class="{ fault: shortfall }">{{ shortfall ? gapText : '与尚欠罚款相等' }}</span></p>
    </FormField>
    <FormField v-slot="{ id }" field="reason" label="审查意见" required><el-input :id="id" v-model="model.reason" type="textarea" :rows="2" /></FormField>
    <template #beside><PaperPreview :path="preview" :body="Object.values(check(model)).some(Boolean) ? undefined : body" /></template>
  </ActionDialog>
</template>

<style scoped>
.shape { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: var(--gap-3); }
.shape :deep(.el-input-number), .shape :deep(.el-date-editor) { width: 100%; }
.steps { max-height: 220px; overflow-y: auto; }
.steps p { display: flex; gap: var(--gap-2); align-items: center; margin-bottom: var(--gap-1); white-space: nowrap; } .steps span { min-width: 56px; }
</style>
