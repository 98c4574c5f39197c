<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import FormDrawer from '@/ui/FormDrawer.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { besideFine, conditionText, plainTier, rowOf, rowsFor, rowsOf } from './basis'
import BasisComparison from './BasisComparison.vue'
import BasisWords from './BasisWords.vue'
import type { CaseFileView } from './case'
import { rangeText, shortRange } from './range'
import { titled, violationOf } from './violations'

/** 法律依据: a person chooses the article and its tier, with the words of the law beside them, and says why. */
const props = defineProps<{ file: CaseFileView, violation?: number }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
interface Model {
  key: string, reason: string, counted?: number | null, violated?: string, found: Schemas['Aggravation'][], condition: string, compared: string
  oldLawReason: string, ownDuty?: boolean, dutyReason?: string
}
const model = ref<Model>({ key: '', reason: '', found: [], condition: '', compared: '', oldLawReason: '' })
const [item, row] = [ref(''), ref('')]
const thisViolation = computed(() => violationOf(props.file, props.violation))
const load = useLoad(async () => {
  const choices = await get(`/api/cases/${props.file.case.id}/choices`, { violation: props.violation })
  const { law, causeKey } = thisViolation.value
  const previous = choices.candidates.find(one => one.key === law?.chosen.key)
  const all = rowsOf(choices.candidates)
  item.value = (previous ?? all.find(one => rowOf(one.key) === causeKey) ?? all[0])?.item ?? ''
  const shownRows = all.length > maxRows ? rowsFor(all, item.value) : all
  row.value = rowOf((previous ?? (shownRows.length === 1 && (all.length === 1 || causeKey) ? shownRows[0] : undefined))?.key ?? '')
  model.value = {
    key: previous?.key ?? plainTier(choices.candidates.filter(one => rowOf(one.key) === row.value)), reason: law?.reason ?? '', counted: law?.counted,
    violated: previous && law?.dutyReason ? law.chosen.violatedLaw : '', ownDuty: !!previous && !!law?.dutyReason, dutyReason: law?.dutyReason ?? '',
    found: [...law?.found ?? []], condition: law?.condition ?? '', compared: law?.compared ?? '', oldLawReason: law?.oldLawReason ?? '',
  }
  return choices
}, false)
watch(open, now => {
  load.data.value = undefined
  if (now) void load.reload()
}, { immediate: true })

/** Up to this many rows are shown without asking for the item first. */
const maxRows = 4
const regimes: Record<string, string> = { pre_code: '法典施行前的法律', code: '生态环境法典', regulation: '其他法律法规', local: '地方性法规、规章' }
const rivals = computed(() => load.data.value?.rivals ?? [])
const candidates = computed(() => [...load.data.value?.candidates ?? [], ...rivals.value])
const allRows = computed(() => rowsOf(load.data.value?.candidates ?? []))
const items = computed(() => new Map(allRows.value.length > maxRows ? allRows.value.map(one => [one.item ?? '', one.itemName ?? one.title ?? one.name]) : []))
const rows = computed(() => [...items.value.size ? rowsFor(allRows.value, item.value) : allRows.value, ...rowsOf(rivals.value)])
const tiersOf = (key: string) => candidates.value.filter(one => rowOf(one.key) === key)
const unfitting = computed(() => (load.data.value?.unfitting ?? []).filter(one => rowOf(one.key) === row.value))
const chosenBasis = computed(() => candidates.value.find(one => one.key === model.value.key))
const citedBasis = computed(() => chosenBasis.value ?? tiersOf(row.value)[0])
function pickRow(key: string) {
  // The reason for one cause does not explain another.
  if (row.value && key && key.split('/')[0] !== row.value.split('/')[0]) model.value.reason = ''
  row.value = key
  Object.assign(model.value, { key: plainTier(tiersOf(key)), compared: '', ownDuty: false })
}

const outlook = useLoad(async () => {
  const { key, counted, compared: comparedKey, found } = model.value
  const query = { key, counted: counted ?? undefined, compared: comparedKey || undefined, found: found.join(',') || undefined, violation: props.violation }
  return chosenBasis.value && get(`/api/cases/${props.file.case.id}/basis-outlook`, query)
}, false)
watch(() => [chosenBasis.value, model.value.counted, model.value.compared, `${model.value.found}`], () => void outlook.reload())
const preview = computed(() => (chosenBasis.value ? outlook.data.value : undefined))
watch(preview, now => { model.value.counted ??= now?.recorded ?? undefined })
const comparison = computed(() => preview.value?.comparison)
const found = computed(() => model.value.found.filter(kind => preview.value?.conditions.includes(kind)))
const conditions = computed(() => !chosenBasis.value ? [] : [
  ...chosenBasis.value.tier?.if ? [chosenBasis.value.tier.when ?? conditionText(chosenBasis.value, chosenBasis.value.tier.if)] : [],
  ...found.value.map(kind => conditionText(chosenBasis.value!, kind)),
  ...comparison.value?.only ? [comparison.value.only] : [],
])
// An article that fines only on a condition is also the basis of a case that ends without a penalty.
const mustProve = computed(() => found.value.length > 0 || (!!chosenBasis.value?.tier?.if && !!chosenBasis.value.tier.id))
const comparedKey = computed(() => comparison.value?.options.find(one => one.key === model.value.compared)?.key)
// Papers cite the old tier's duty as the one violated, so that tier must be chosen even when the ranges are the same.
const mustCompare = computed(() => comparison.value?.undecided
  || (!chosenBasis.value?.inForceOnActDay && new Set(comparison.value?.options.map(one => one.violatedLaw)).size > 1))
// An optional penalty may reverse the result of the comparison once the report proposes it.
const mayReason = computed(() => comparison.value?.needsReason || comparison.value?.consequences.some(one => !one.old !== !one.new))
const ownDuty = computed(() => !!chosenBasis.value?.violatedLaw && !!model.value.ownDuty)

const requireText = (needed: unknown, given: string | undefined, fault: string) => (needed && !given?.trim() ? [fault] : undefined)
const check = (now: Model) => ({
  row: requireText(true, row.value, '请选定一项依据'), key: requireText(row.value, now.key, '请选定档次'), reason: requireText(true, now.reason, '请填写选择的理由'),
  violated: requireText(ownDuty.value || (chosenBasis.value && !chosenBasis.value.violatedLaw), now.violated, '请填写违反的条款'),
  dutyReason: requireText(ownDuty.value, now.dutyReason, '请填写改写的理由'),
  counted: preview.value?.counts && !now.counted ? [`请填写${preview.value.counts}`] : undefined,
  condition: requireText(mustProve.value, now.condition, '请填写认定该情形的事实'),
  compared: requireText(mustCompare.value, comparedKey.value, '请选择本案对照的一档'),
  oldLawReason: requireText(comparison.value?.needsReason, now.oldLawReason, '请填写适用所选法律的理由'),
})
async function submit() {
  const { id, version } = props.file.case
  const { key, reason, violated, condition, oldLawReason, dutyReason } = model.value
  await call('POST', `/api/cases/${id}/basis`, {
    key, reason, violated, condition, oldLawReason, dutyReason: ownDuty.value ? dutyReason : null,
    counted: preview.value?.counts ? model.value.counted : null, found: found.value, compared: comparedKey.value ?? null,
    violation: props.violation, version,
  })
  open.value = false
  emit('done')
}
</script>

<template>
  <FormDrawer v-slot="{ close }" v-model="open" :title="titled('选定法律依据', file, violation)" :width="1180">
    <LoadState v-slot="{ data: choices }" :load="load">
      <p v-if="choices.oldOrLighter" class="note box-caution gap-below">{{ choices.oldOrLighter }}</p>
      <div class="basis">
        <FormPage v-model="model" name="" :save="submit" :check="check" verb="选定依据" next="全部候选依据和选择理由一并存档。" @cancel="close">
          <FormField v-if="items.size > 1" v-slot="{ id }" field="item" label="违法情形">
            <el-select :id="id" v-model="item" :empty-values="[undefined]" class="whole" filterable @change="pickRow('')">
              <el-option v-for="[value, label] in items" :key="value" :value="value" :label="label" />
            </el-select>
          </FormField>
          <FormField field="row" label="候选依据" required>
            <el-radio-group aria-label="候选依据" :model-value="row" class="candidates" @change="key => pickRow(`${key}`)">
              <el-radio v-for="one in rows" :key="one.key" :value="rowOf(one.key)" border>
                <b>{{ one.penaltyLaw }}</b> <StateTag :word="regimes[one.regime] ?? '其他依据'" tone="blue" />
                <StateTag :word="one.inForceOnActDay ? '行为时有效' : '决定时有效'" :tone="one.inForceOnActDay ? 'good' : 'near'" />
                <StateTag v-if="rivals.includes(one)" word="案由随之变更" tone="near" />
                <span class="more">
                  {{ one.itemName ?? one.name }}；{{ tiersOf(rowOf(one.key)).map(shortRange).join('，') }}{{ one.violatedLaw ? `；违反${one.violatedLaw}` : '' }}
                </span>
              </el-radio>
            </el-radio-group>
            <p v-if="!rows.length && choices.unfitting?.length" class="hint">该案由的条款均不适用于该类当事人，请先更正当事人类别或案由。</p>
            <p v-else-if="!rows.length" class="hint">该案由在行为终了日无候选依据，请先更正案由或违法行为的日期。</p>
          </FormField>
          <FormField v-if="row" field="key" label="档次" required>
            <el-radio-group v-model="model.key" aria-label="档次" class="tiers">
              <el-radio v-for="one in [...tiersOf(row), ...unfitting]" :key="one.key" :value="one.key" :disabled="unfitting.includes(one)" border>
                {{ one.tier?.when ?? '一般情形' }}
                <span class="range">{{ one.tier?.fine?.order === 'may' ? '可以处 ' : '' }}{{ shortRange(one) }}</span>
                <span v-if="unfitting.includes(one)" class="more">本案当事人不适用</span>
              </el-radio>
            </el-radio-group>
            <p v-if="chosenBasis && besideFine(chosenBasis).length" class="beside small-text"><b>该档另有：</b>{{ besideFine(chosenBasis).join('；') }}。</p>
          </FormField>
          <p v-if="preview?.powerless" class="note box-caution gap-below" role="alert">
            {{ preview.powerless }}<RouterLink :to="`/causes/${chosenBasis?.code}`">打开案由 ›</RouterLink>
          </p>
          <FormField v-if="preview?.counts" v-slot="{ id }" field="counted" :label="preview.counts" required
            :hint="chosenBasis && model.counted ? `罚款幅度 ${rangeText(chosenBasis, model.counted)}` : '用于换算罚款幅度。'">
            <el-input-number :id="id" v-model="model.counted" :min="0" :precision="preview.counts.endsWith('（元）') ? 2 : undefined" :controls="false" />
          </FormField>
          <FormField v-if="chosenBasis && preview?.conditions.length" field="found" label="本案另有的情形" hint="勾选后，适用条文对该情形规定的处罚。">
            <el-checkbox-group v-model="model.found" aria-label="本案另有的情形">
              <el-checkbox v-for="kind in preview.conditions" :key="kind" :value="kind">{{ conditionText(chosenBasis, kind) }}</el-checkbox>
            </el-checkbox-group>
          </FormField>
          <FormField v-if="conditions.length" v-slot="{ id }" field="condition" :label="`认定“${conditions.join('；')}”的事实`" :required="mustProve"
            :hint="`${mustProve ? '' : '建议处罚时必填。'}写入告知书和决定书；证据在“对应证据”中勾选。`">
            <el-input :id="id" v-model="model.condition" type="textarea" :rows="2" maxlength="500" />
          </FormField>
          <FormField v-if="comparison && (mustCompare || (comparedKey && comparison.options.length > 1))" field="compared" required
            :label="`按本案事实，${chosenBasis?.inForceOnActDay ? '新法' : '旧法'}中对照的档次`">
            <el-radio-group v-model="model.compared" aria-label="对照的档次" class="options">
              <el-radio v-for="one in comparison.options" :key="one.key" :value="one.key">
                {{ one.penaltyLaw }}（{{ one.tier?.when ?? one.itemName ?? one.title }}）{{ shortRange(one) }}
              </el-radio>
            </el-radio-group>
          </FormField>
          <BasisComparison v-if="chosenBasis && comparison && !comparison.undecided" :chosen="chosenBasis" :comparison="comparison" :counted="model.counted" />
          <FormField v-if="mayReason" v-slot="{ id }" field="oldLawReason" label="新旧法互有轻重时，适用所选法律的理由" :required="comparison?.needsReason"
            hint="仅在互有轻重时填写，写入告知书和决定书，并须经法制审核。">
            <el-input :id="id" v-model="model.oldLawReason" type="textarea" :rows="2" maxlength="500" />
          </FormField>
          <el-checkbox v-if="chosenBasis?.violatedLaw" v-model="model.ownDuty">本案违反的不是目录所列的条款（改写后须经法制审核）</el-checkbox>
          <FormField v-if="ownDuty || (chosenBasis && !chosenBasis.violatedLaw)" v-slot="{ id }" field="violated" label="违反的条款" required
            :hint="`${ownDuty ? '' : '目录中未列出，'}请查对行为发生时的法律原文后填写，格式如“${chosenBasis?.inForceOnActDay ? '生态环境法典' : '水污染防治法'}第10条第1款”。`">
            <el-input :id="id" v-model="model.violated" maxlength="100" />
          </FormField>
          <FormField v-if="ownDuty" v-slot="{ id }" field="dutyReason" label="改写理由" required hint="写入案件审查意见表和法制审核意见书。">
            <el-input :id="id" v-model="model.dutyReason" type="textarea" :rows="2" maxlength="500" />
          </FormField>
          <FormField v-slot="{ id }" field="reason" label="选择的理由" required>
            <el-input :id="id" v-model="model.reason" type="textarea" :rows="2" />
          </FormField>
        </FormPage>
        <aside class="in-column" aria-label="条文">
          <BasisWords v-if="citedBasis" :cite="[citedBasis.penaltyLaw, citedBasis.violatedLaw].filter(Boolean).join('；')"
            :day="citedBasis.inForceOnActDay ? thisViolation.actTo : undefined" />
          <p v-else class="hint">选定一项依据后，在此对照条文。</p>
        </aside>
      </div>
    </LoadState>
  </FormDrawer>
</template>

<style scoped>
.basis { display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 2fr); gap: var(--gap-6); align-items: start; }
.basis .whole { width: 100%; max-width: none; }
.candidates, .options { display: flex; flex-direction: column; align-items: stretch; gap: var(--gap-2); width: 100%; }
.tiers { display: grid; grid-template-columns: repeat(auto-fill, minmax(240px, 1fr)); gap: var(--gap-2); align-items: stretch; width: 100%; }
.basis :deep(.el-radio) { height: auto; margin: 0; align-items: baseline; white-space: normal; }
.basis :deep(.el-radio.is-bordered) { padding: 10px 12px; }
.basis :deep(.el-radio__label) { white-space: normal; line-height: 1.6; }
.tiers :deep(.el-radio.is-checked) { background: var(--el-color-primary-light-9); }
.tiers :deep(.el-radio.is-disabled) { border-style: dashed; }
.tiers :deep(.el-radio.is-disabled .el-radio__label) { color: var(--ink-2); }
.range { display: block; font-size: 18px; font-weight: 600; }
.more { display: block; color: var(--ink-2); font-size: 13px; }
.candidates :deep(.el-radio__label) > * { margin-right: 4px; }
@media (max-width: 900px) { .basis { grid-template-columns: minmax(0, 1fr); } }
</style>
