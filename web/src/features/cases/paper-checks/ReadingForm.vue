<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { optionsOf } from '@/ui/tone'
import type { Check, Reading } from './check'

/** Edits the fields that were read from the paper. Saving checks the paper again. */
const props = defineProps<{ check: Check }>()
const emit = defineEmits<{ checked: [check: Check] }>()
const open = defineModel<boolean>('open', { required: true })
const copyReading = () => JSON.parse(JSON.stringify(props.check.reading)) as Required<Reading>
const draft = ref(copyReading())
watch(open, now => { if (now) draft.value = copyReading() }, { flush: 'sync' })

const isDecision = computed(() => draft.value.kind === 'decision')
const nameFields = [['party', '当事人'], ['creditCode', '统一社会信用代码'], ['agency', '作出机关'], ['number', '文号']] as const
const dateFields = computed(() => ([['foundOn', '检查发现日期'], ['filedOn', '立案日期'], ['toldOn', '告知书送达日期'], ['signedOn', '落款日期']] as const)
  .filter(([field]) => isDecision.value || field !== 'toldOn'))
const noticeFields = computed(() => isDecision.value
  ? [['payWithin', '缴款期限'], ['reviewWithin', '申请复议的期限'], ['reviewBody', '复议机关'], ['sueWithin', '起诉期限'], ['lateArticle', '加处罚款的依据']] as const
  : [['stateWithin', '陈述申辩的期限'], ['hearingWithin', '要求听证的期限']] as const)
const dateProps = { valueFormat: 'YYYY-MM-DD', placeholder: '未识别', valueOnClear: () => null }
const numberProps = { min: 0, controls: false, placeholder: '未识别' }

async function save() {
  const reading = { ...draft.value, parts: draft.value.parts.filter(part => part) }
  emit('checked', await call('POST', `/api/paper-checks/${props.check.id}/reading`, { version: props.check.version, reading }))
}
</script>

<template>
  <ActionDialog v-model="draft" v-model:open="open" title="读出的内容" verb="保存并重新核查" next="原文不会改动" wide :save="save">
    <p class="hint">如有识别错误或遗漏，请更正；文中未载明而案卷中有的日期也可补充。</p>
    <div class="fields">
      <FormField v-slot="{ id }" field="kind" label="文书种类">
        <el-select :id="id" v-model="draft.kind" :options="optionsOf(words.CheckedKind)" />
      </FormField>
      <FormField v-slot="{ id }" field="form" label="当事人类别">
        <el-select :id="id" v-model="draft.form" clearable placeholder="未识别" :options="optionsOf(words.PartyForm)" />
      </FormField>
      <FormField v-for="[field, label] in nameFields" :key="field" v-slot="{ id }" :field="field" :label="label">
        <el-input :id="id" v-model="draft[field]" placeholder="未识别" />
      </FormField>
      <FormField v-for="[field, label] in dateFields" :key="field" v-slot="{ id }" :field="field" :label="label">
        <el-date-picker :id="id" v-model="draft[field]" v-bind="dateProps" />
      </FormField>
    </div>
    <FormField field="charges" label="违法行为" hint="条款格式如“大气污染防治法第45条”，多条之间用分号隔开">
      <div v-for="(charge, at) in draft.charges" :key="at" class="fields charge">
        <label>违反的条款<el-input v-model="charge.duty" type="textarea" autosize placeholder="未识别" /></label>
        <label>处罚依据<el-input v-model="charge.penalty" type="textarea" autosize placeholder="未识别" /></label>
        <label>行为终了日期<el-date-picker v-model="charge.actOn" v-bind="dateProps" placeholder="默认为检查日期" @change="charge.actInferred = false" /></label>
        <label>计算基数（总投资额、处置费用等，元）<el-input-number v-model="charge.counted" v-bind="numberProps" /></label>
        <el-checkbox v-if="charge.actOn" v-model="charge.actInferred">行为可能持续至该日之后</el-checkbox>
        <template v-if="draft.charges.length > 1">
          <label>该项的罚款（元）<el-input-number v-model="charge.fine" v-bind="numberProps" /></label>
          <button type="button" class="as-link" @click="draft.charges.splice(at, 1)">删除该项</button>
        </template>
      </div>
      <button type="button" class="as-link" @click="draft.charges.push({ ...draft.charges[0]!, duty: '', penalty: '', fine: null, counted: null })">
        添加违法行为
      </button>
    </FormField>
    <div class="fields">
      <FormField v-slot="{ id }" field="fine" label="罚款总额（元）"><el-input-number :id="id" v-model="draft.fine" v-bind="numberProps" /></FormField>
      <FormField v-slot="{ id }" field="others" label="其他处罚">
        <el-select :id="id" v-model="draft.others" multiple placeholder="没有" :options="optionsOf(check.kinds)" />
      </FormField>
      <FormField v-if="draft.others.includes('没收违法所得') || check.reading?.confiscated" v-slot="{ id }" field="confiscated" label="没收违法所得（元）">
        <el-input-number :id="id" v-model="draft.confiscated" v-bind="numberProps" />
      </FormField>
      <FormField v-if="draft.parts.length" field="parts" label="分项罚款（元）" hint="请清空识别错误的项目">
        <el-input-number v-for="(_, at) in draft.parts" :key="at" v-model="draft.parts[at]" v-bind="numberProps" :aria-label="`第${at + 1}项罚款`" />
      </FormField>
      <FormField v-for="[field, label] in noticeFields" :key="field" v-slot="{ id }" :field="field" :label="label">
        <el-input :id="id" v-model="draft[field]" placeholder="未识别" />
      </FormField>
      <template v-if="isDecision">
        <FormField v-slot="{ id }" field="latePercent" label="每日加处罚款（%）">
          <el-input-number :id="id" v-model="draft.latePercent" v-bind="numberProps" />
        </FormField>
        <FormField v-slot="{ id }" field="answer" label="告知后，当事人">
          <el-select :id="id" v-model="draft.answer" :options="optionsOf(words.AnswerToNotice)" />
        </FormField>
      </template>
    </div>
    <div>
      <el-checkbox v-model="draft.hearingTold">已告知听证权利</el-checkbox>
      <el-checkbox v-model="draft.mitigated">已载明减轻处罚</el-checkbox>
      <el-checkbox v-model="draft.daily">按日连续处罚</el-checkbox>
    </div>
  </ActionDialog>
</template>

<style scoped>
.fields { display: grid; grid-template-columns: repeat(auto-fill, minmax(260px, 1fr)); gap: var(--gap-3); }
.fields :deep(.el-date-editor.el-input), .fields .el-input-number { width: 100%; }
.charge { padding: var(--gap-3); background: var(--page); border-radius: var(--radius); }
.charge > label:not(.el-checkbox) { display: grid; gap: 2px; align-content: start; font-size: 13px; }
.as-link { text-align: left; }
</style>
