<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText, today } from '@/ui/format'
import JointPartners from './JointPartners.vue'

/** 准备抽查: the pool, the share of each class, the matters to check, and the public random number to wait for. Everything else comes from the registry. */
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [id: string] }>()
const quarterIn = (days: number) => Math.ceil(Number(today(days).slice(5, 7)) / 3)
/** A draw counts for this quarter, so its visits end with the quarter, unless that leaves less than three weeks. */
function daysToVisit() {
  let days = 74
  while (days > 21 && quarterIn(days) !== quarterIn(0)) days--
  return days
}
const emptyModel = () => ({
  valueName: '', valueOn: today(3), valueTime: '', visitBy: today(daysToVisit()), publishBy: today(daysToVisit() + 7),
  counts: { joint: 1 } as Record<string, number>,
  labels: [] as string[], industries: [] as string[], kinds: [] as string[], matters: [] as string[], jointObjects: '',
  partners: [{ department: '', inspectors: [] as string[] }],
})
const model = ref(emptyModel())
/** The shares that the user typed. They are kept when the pool changes, and the counts are recalculated from them. */
const shares = ref<Record<string, number | undefined>>({})
const scope = computed(() => ({ labels: model.value.labels, industries: model.value.industries, kinds: model.value.kinds, visitBy: model.value.visitBy }))
const choices = useLoad(() => get('/api/draws/choices'), false)
const proposal = useLoad(() => get('/api/draws/proposal', scope.value), false)
const pools = [['labels', '标签'], ['industries', '行业'], ['kinds', '种类']] as const

watch(open, now => {
  if (!now) return
  [model.value, shares.value] = [emptyModel(), {}]
  void choices.reload()
  void moveToWorkdays()
})
/** Moves the default dates to workdays. A date is left alone if the user has changed it meanwhile, or if the calendar of its year is not loaded. */
async function moveToWorkdays() {
  const preset = emptyModel()
  const loadedYears = await get('/api/calendar').catch(() => undefined)
  for (const key of ['valueOn', 'visitBy', 'publishBy'] as const) {
    const year = Number(preset[key].slice(0, 4))
    const calendar = loadedYears?.some(one => one.year === year) ? await get(`/api/calendar/${year}`).catch(() => undefined) : undefined
    const workdays = calendar?.days.filter(day => day.workday).map(day => day.date) ?? []
    // Moving the last visit back keeps it before the publication.
    const day = key === 'visitBy' ? workdays.filter(one => one <= preset[key]).pop() : workdays.find(one => one >= preset[key])
    if (day && model.value[key] === preset[key]) model.value[key] = day
  }
}
watch(scope, () => { if (open.value) void proposal.reload() })
watch(proposal.data, (now, before) => {
  for (const { code, objects, least } of now?.quotas ?? []) {
    const isUnchanged = code in model.value.counts && before?.quotas.some(one => one.code === code && one.objects === objects && one.least === least)
    if (!isUnchanged) model.value.counts[code] = countOf(objects, shares.value[code]) ?? least
  }
})
const countOf = (objects: number, share?: number) => (share === undefined ? undefined : Math.ceil(Math.round(objects * share * 100) / 10_000))
const shareOf = (code: string, objects: number) => shares.value[code] ?? Math.round((model.value.counts[code] ?? 0) / objects * 1000) / 10
function setShare(code: string, objects: number, share?: number | null) {
  shares.value[code] = share ?? 0
  model.value.counts[code] = countOf(objects, share ?? 0)!
}

const quotas = computed(() => proposal.data.value?.quotas.filter(quota => quota.objects) ?? [])
const total = computed(() => quotas.value.reduce((all, quota) => all + (model.value.counts[quota.code] ?? 0), 0))
/** The visits per inspector per working day, given that each visit takes two inspectors. */
const load = computed(() => {
  const now = proposal.data.value
  return now?.inspectors && now.workdays ? Math.ceil(total.value * 2 / now.inspectors / now.workdays * 10) / 10 : undefined
})
/** Groups the names by reason, because nobody reads a long list line by line. */
function byReason(all: readonly { name: string, reason: string }[] = []) {
  const namesByReason = new Map<string, string[]>()
  for (const { name, reason } of all) {
    const commonReason = reason.startsWith(name) ? reason.slice(name.length).replace(/^的/, '') : reason
    namesByReason.set(commonReason, namesByReason.get(commonReason) ?? []).get(commonReason)!.push(name)
  }
  return [...namesByReason]
}
const leftOut = computed(() => byReason(proposal.data.value?.leftOut))
const unstaffed = computed(() => byReason(proposal.data.value?.unstaffed))
let drawId = ''
async function save() {
  const counts = Object.fromEntries(Object.entries(model.value.counts).map(([code, count]) => [code, count || 0]))
  const partners = model.value.partners.filter(one => one.department || one.inspectors.length)
  const valueTime = model.value.valueTime ? `${model.value.valueTime}:00` : null
  try {
    drawId = (await call('POST', '/api/draws', { ...model.value, counts, partners, valueTime })).id
  } catch (fault) {
    // Officers or sources may have changed since the form was opened, and so may the minimum counts.
    await proposal.reload()
    throw fault
  }
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="准备抽查" verb="封存名单" next="名单和随机种子的校验码当场公开，此后不能更改。" :save="save" wide
    @done="emit('done', drawId)">
    <div class="row three">
      <FormField v-for="[key, word] in pools" :key="key" v-slot="{ id }" :field="key" :label="`按${word}定向`">
        <el-select :id="id" v-model="model[key]" multiple filterable collapse-tags :placeholder="key === 'kinds' ? '各类排污单位' : '不限'">
          <el-option v-for="one in choices.data.value?.[key]" :key="one.code" :value="one.code" :label="`${plainText(one.name)}（${one.sources}）`" />
        </el-select>
      </FormField>
    </div>
    <FormField v-if="proposal.data.value" field="counts" :label="`${proposal.data.value.year}年第${proposal.data.value.quarter}季度抽取`" required>
      <table class="quotas ruled">
        <thead><tr><th>对象</th><th>名录库</th><th>至少</th><th>比例（%）</th><th>抽取（家）</th></tr></thead>
        <tbody><tr v-for="{ code, name, objects, least } in quotas" :key="code">
          <td>{{ name }}</td><td>{{ objects }}</td><td>{{ least }}</td>
          <td><el-input-number :model-value="shareOf(code, objects)" :min="0" :max="100" :controls="false" size="small" :aria-label="`${name}抽取比例`"
            @change="share => setShare(code, objects, share)" /></td>
          <td><el-input-number v-model="model.counts[code]" :min="0" :max="objects" :precision="0" size="small" :aria-label="`${name}抽取数`"
            @change="shares[code] = undefined" /></td>
        </tr></tbody>
      </table>
      <p v-if="!quotas.length" class="caution">暂无符合条件的对象，请放宽定向的范围。</p>
      <p v-else role="status" :class="{ caution: (load ?? 0) > 3 }">
        共抽 <b>{{ total }}</b> 家。检查人员 {{ proposal.data.value.inspectors }} 名，距完成期限有 {{ proposal.data.value.workdays }} 个工作日{{
          load === undefined ? '' : `，每人每天约 ${load} 家` }}。
      </p>
      <p v-for="[reason, names] in unstaffed" :key="reason" class="caution">
        {{ reason }}：{{ plainText(names.slice(0, 2).join('、')) }}{{ names.length > 2 ? `等 ${names.length} 家` : '' }}抽中后须另行指定人员。可先补齐人员和证件再封存。
      </p>
      <details v-if="leftOut.length" class="hint"><summary>未列入的对象和人员 {{ proposal.data.value.leftOut.length }} 个，查看原因</summary>
        <p v-for="[reason, names] in leftOut" :key="reason">
          <b>{{ plainText(reason) }}</b>（{{ names.length }}）：{{ plainText(names.slice(0, 20).join('、')) }}{{ names.length > 20 ? ' 等' : '' }}
        </p>
      </details>
    </FormField>
    <p v-else-if="proposal.problem.value" class="caution">{{ proposal.problem.value.title }}</p>
    <FormField v-slot="{ id }" field="matters" label="抽查事项" hint="列入任务和手机上的检查表，随抽查公开。清单在 检查计划 › 事项目录 中查看和更换。">
      <el-select :id="id" v-model="model.matters" multiple filterable placeholder="与对象有关的全部事项">
        <el-option v-for="one in choices.data.value?.matters" :key="one.code" :value="one.code" :label="plainText(one.name)" />
      </el-select>
    </FormField>
    <div class="row value">
      <FormField v-slot="{ id }" field="valueName" label="公开随机数" required hint="事先无法得知、届时可公开查询的数字。">
        <el-input :id="id" v-model="model.valueName" maxlength="60" placeholder="例如：双色球第2026148期开奖号码" @keydown.enter.prevent />
      </FormField>
      <FormField v-slot="{ id }" field="valueOn" label="公布日期" required hint="当天两人先后录入，随即抽取。">
        <el-date-picker :id="id" v-model="model.valueOn" value-format="YYYY-MM-DD" :clearable="false" />
      </FormField>
      <FormField v-slot="{ id }" field="valueTime" label="公布时刻" :required="model.valueOn === today()" hint="如为今日公布，须予以注明。">
        <el-input :id="id" v-model="model.valueTime" type="time" @keydown.enter.prevent />
      </FormField>
    </div>
    <div class="row">
      <FormField v-slot="{ id }" field="visitBy" label="查完的期限" required hint="执法证在该日之前到期的人员不参加抽取。">
        <el-date-picker :id="id" v-model="model.visitBy" value-format="YYYY-MM-DD" :clearable="false" />
      </FormField>
      <FormField v-slot="{ id }" field="publishBy" label="公开的期限" required hint="到期先公开已办结的结果，其余办结后公开。">
        <el-date-picker :id="id" v-model="model.publishBy" value-format="YYYY-MM-DD" :clearable="false" />
      </FormField>
    </div>
    <details class="joint"><summary>与其他部门联合抽查</summary>
      <FormField v-slot="{ id }" field="jointObjects" label="共同监管的企业" hint="每行一家：名称或信用代码，可从表格复制。此类企业单独抽取。">
        <el-input :id="id" v-model="model.jointObjects" type="textarea" :rows="3" />
      </FormField>
      <FormField v-slot="{ id }" field="jointInspectors" label="其他部门的检查人员" hint="先选择部门，再选择人员；首次参加的人员请输入姓名后点选。每家企业从各部门分别抽取两人，同时入企检查。">
        <JointPartners :id="id" v-model="model.partners" :earlier="choices.data.value?.partners ?? []" />
      </FormField>
      <FormField v-slot="{ id }" field="jointCount" label="联合抽取（家）"><el-input-number :id="id" v-model="model.counts.joint" :min="1" /></FormField>
    </details>
  </ActionDialog>
</template>

<style scoped>
.row { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-3); }
.row.three { grid-template-columns: repeat(3, minmax(0, 1fr)); } .row.value { grid-template-columns: minmax(0, 5fr) minmax(0, 3.4fr) minmax(0, 2.4fr); }
.row :deep(.el-date-editor) { width: 100%; }
details p { margin: var(--gap-2) 0; }
.joint summary { margin-bottom: var(--gap-2); color: var(--accent); }
@media (max-width: 700px) { .row, .row.three, .row.value { grid-template-columns: minmax(0, 1fr); } }
</style>
