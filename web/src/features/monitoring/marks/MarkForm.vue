<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import type { StoredFile } from '@/api/served'
import FileUpload from '@/ui/FileUpload.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { showSuccess } from '@/ui/feedback'
import { useClosing } from '@/ui/uploads'
import { minuteText, toMillis } from '@/ui/format'
import { effectWord, lengthText, levelWords, type Desk, type MarkView } from './mark'

/** The form for marking the selected period, or for changing an existing mark. */
const props = defineProps<{ desk: Desk, stretch?: [number, number], changing?: MarkView }>()
const emit = defineEmits<{ done: [], clear: [] }>()

const blank = () => ({ kind: '', from: '', to: '', factors: [] as string[], reason: '', files: [] as StoredFile[] })
const model = ref(blank())
// Resets the upload field: a file that is still uploading belongs to the abandoned mark, not to the next mark.
const uploadKey = ref(0)
const close = useClosing(() => { uploadKey.value++; emit('clear') }, false)
// The pickers show and accept Beijing time, whatever the computer's time zone.
const clockOf = (at: number) => `${minuteText(at)}:00`
const instantOf = (clock: string) => `${clock.replace(' ', 'T')}+08:00`
watch(() => [props.stretch, props.changing] as const, ([stretch, changing]) => {
  if (changing) model.value = {
    kind: changing.kind, from: clockOf(toMillis(changing.fromAt)), to: clockOf(toMillis(changing.toAt)), factors: [...changing.factors],
    reason: changing.note, files: [],
  }
  else if (stretch) model.value = { ...model.value, from: clockOf(stretch[0]), to: clockOf(stretch[1]) }
  else model.value = blank()
}, { immediate: true })

const chosenKind = computed(() => props.desk.kinds.find(one => one.code === model.value.kind))
const minutes = computed(() => (model.value.from && model.value.to ? Math.round((toMillis(model.value.to) - toMillis(model.value.from)) / 60_000) : 0))
const groups = computed(() =>
  (['source', 'device'] as const)
    .map(level => ({ level, word: `${levelWords[level]}标记`, kinds: props.desk.kinds.filter(one => one.level === level) }))
    .filter(one => one.kinds.length),
)
const ruleText = computed(() => {
  const one = chosenKind.value
  if (!one) return ''
  return [
    one.meaning, `作用：${effectWord(one.effect)}${one.factors.length ? `（仅${one.factors.map(nameOf).join('、')}）` : ''}`,
    one.quotaHours ? `每${one.quotaPeriod === 'quarter' ? '季度' : '年'}合计 ${one.quotaHours} 小时` : '',
    one.eventHours ? `单次不超过 ${one.eventHours} 小时` : '', one.after.length ? `之前应为${one.after.join('、')}` : '',
    one.proofNeeded ? '须附证明材料' : '', one.reviewNeeded ? '审核采纳后生效' : '',
  ]
    .filter(Boolean)
    .join('；')
})
function nameOf(code: string) { return props.desk.factors.find(one => one.code === code)?.name ?? code }

const check = (now: ReturnType<typeof blank>) => ({
  kind: now.kind ? undefined : ['请选择标记种类'],
  from: now.from && now.to ? undefined : ['请在曲线上拖选时段，或填写起止时间'],
  to: now.from && now.to && now.from >= now.to ? ['结束时间须晚于开始时间'] : undefined,
  reason: now.reason.trim() ? undefined : ['请填写原因'],
})

async function save() {
  const { files, from, to, factors, kind, reason } = model.value
  const body = {
    kind, reason, from: instantOf(from), to: instantOf(to), factors: chosenKind.value?.level === 'device' ? factors : [],
    fileIds: files.map(file => file.id),
  }
  const savedMark = props.changing
    ? await call('POST', `/api/marks/${props.changing.id}/change`, { ...body, version: props.changing.version })
    : await call('POST', '/api/marks', { ...body, outletId: props.desk.outletId, mn: null, key: null })
  showSuccess(savedMark.sentence)
}
</script>

<template>
  <aside class="mark-form" aria-label="标记">
    <h2 class="gap-below">{{ changing ? `修改标记“${changing.name}”` : '新标记' }}</h2>
    <FormPage v-model="model" name="" :verb="changing ? '保存修改' : '提交标记'" :next="desk.late ? '已过标记时限：提交后由生态环境部门审核，采纳前不影响判定。' : '按时且与数据相符的标记即时生效，所涉小时重新判定。'"
      :check="check" :save="save" @saved="emit('done')" @cancel="close">
      <FormField v-slot="{ id }" field="kind" label="种类" required>
        <el-select :id="id" v-model="model.kind" filterable placeholder="请选择">
          <el-option-group v-for="group in groups" :key="group.level" :label="group.word">
            <el-option v-for="one in group.kinds" :key="one.code" :value="one.code" :label="one.name" />
          </el-option-group>
        </el-select>
      </FormField>
      <p v-if="ruleText" class="hint gap-below">{{ ruleText }}。</p>
      <FormField v-slot="{ id }" field="from" label="开始" required>
        <el-date-picker :id="id" v-model="model.from" type="datetime" format="YYYY-MM-DD HH:mm" value-format="YYYY-MM-DD HH:mm:ss" placeholder="开始" />
      </FormField>
      <FormField v-slot="{ id }" field="to" label="结束" required :hint="minutes > 0 ? `共 ${lengthText(minutes)}` : ''">
        <el-date-picker :id="id" v-model="model.to" type="datetime" format="YYYY-MM-DD HH:mm" value-format="YYYY-MM-DD HH:mm:ss" placeholder="结束" />
      </FormField>
      <FormField v-if="chosenKind?.level === 'device'" v-slot="{ id }" field="factors" label="因子" hint="默认为全部因子。">
        <el-select :id="id" v-model="model.factors" multiple collapse-tags placeholder="全部因子"
          :options="desk.factors" :props="{ value: 'code', label: 'name' }" />
      </FormField>
      <FormField v-slot="{ id }" field="reason" label="原因" required>
        <el-input :id="id" v-model="model.reason" type="textarea" :rows="3" maxlength="1000" placeholder="例如：零点、量程校准，记录编号 20261118-1" />
      </FormField>
      <FormField v-slot="{ id }" field="fileIds" label="证明材料" :required="chosenKind?.proofNeeded">
        <FileUpload :id="id" :key="uploadKey" v-model="model.files" />
      </FormField>
    </FormPage>
  </aside>
</template>

<style scoped>
.mark-form { padding: var(--gap-3); background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
.mark-form :deep(.el-date-editor), .mark-form :deep(.el-select) { width: 100%; }
</style>
