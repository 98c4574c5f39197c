<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, download } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import EmptyState from '@/ui/EmptyState.vue'
import { confirmAction, perform, useBusy } from '@/ui/feedback'
import FileChoice from '@/ui/FileChoice.vue'
import { plainText } from '@/ui/format'
import { recall, remember } from '@/ui/remembered'
import { useLive } from '@/ui/useLive'
import CheckRows, { type RowsWanted } from '../CheckRows.vue'
import CauseFields from './CauseFields.vue'
import { copyPlan, createPlan, createStep, shapeExamples, type Piece, type Plan, type Shape, type Table } from './plan'
import { choicesOf, fieldsOf, scopeAfter, type Choice } from './scope'
import StepFields from './StepFields.vue'
import TrialResult from './TrialResult.vue'
import { useTrial } from './useTrial'
import WordBlock from './WordBlock.vue'
import WordingFields from './WordingFields.vue'

/** The rule of a bureau's own check beside its trial. What has not been saved stays in this browser as a draft. */
const props = defineProps<{ tables: readonly Table[], check?: Schemas['ListCrossChecksCheck'] }>()
const MAX_STEPS = 8
const [router, code] = [useRouter(), props.check?.code]
const draftKey = `cross-plan.${code ?? 'new'}`
const readSaved = () => (props.check?.own ? copyPlan(props.check.own) : createPlan())
const plan = ref<Plan>(recall<Plan>(draftKey) ?? readSaved())
const isChanged = computed(() => JSON.stringify(plan.value) !== JSON.stringify(readSaved()))
watch(plan, now => remember(draftKey, isChanged.value ? now : undefined), { deep: true })
const page = usePage(() => props.check?.title ?? '新建比对')

const { tried, earlier, fault, isBusy, rerun } = useTrial(plan, code)
useLive('imports', () => void rerun())
const shown = computed(() => (plan.value.table && !fault.value ? tried.value : undefined))
const partiesOf = (part: Schemas['TrialPart'], of = shown.value) => of?.shares.find(share => share.part === part)?.parties ?? 0
const change = computed(() => (earlier.value && shown.value ? partiesOf('hit') - partiesOf('hit', earlier.value) : 0))
const passedOf = (step: number) => shown.value?.passed.filter(one => one.step === step) ?? []
const countTests = (step: number) => passedOf(step).filter(one => typeof one.test === 'number').map(one => one.parties)
const countLeft = (step: number) => passedOf(step).find(one => typeof one.test !== 'number')?.parties
const proposed = computed(() => (tried.value?.wording ?? []) as Piece[])

const tableChoices = computed<Choice[]>(() => {
  const all = props.tables.map(({ name, exportedOn }) => ({ value: name, label: name, group: exportedOn || name === '污染源档案' ? '已有数据' : '尚未导入' }))
  return all.sort((one, other) => Number(one.group === '尚未导入') - Number(other.group === '尚未导入'))
})
const partyChoices = computed<Choice[]>(() =>
  fieldsOf(props.tables, plan.value.table).filter(field => field.kind === 'party').map(field => ({ value: field.name, label: field.label })))
const shapes = Object.keys(shapeExamples) as Shape[]
const shapeChoices = shapes.map(value => ({ value, label: `${words.PlanShape[value].word}：${shapeExamples[value]}` }))
const addStep = (shape: Shape) => plan.value.steps.push(createStep(plan.value, shape))
function chooseTable(table: string) {
  Object.assign(plan.value, { table, byOther: false })
}

const opened = shallowRef<{ wanted: RowsWanted, own: Plan }>()
function showTable(table: string) {
  opened.value = { wanted: { part: 'hit', title: table }, own: { ...createPlan(), table } }
}

const lacks = ref<readonly string[]>([])
async function takeFile(file: File) {
  if (plan.value.steps.length && !await confirmAction('规则文件将替换正在编辑的规则。', '替换')) return
  const taken = await perform(async () => call('POST', '/api/cross-checks/read-file', { content: await file.slice(0, 200_000).text() }))
  if (taken) [plan.value, lacks.value] = [copyPlan(taken.plan), taken.lacks]
}
async function discard() {
  if (await confirmAction('未保存的修改将丢失。', '放弃修改')) [plan.value, lacks.value] = [readSaved(), []]
}
const { busy: isSaving, run } = useBusy()
async function save(paused: boolean) {
  const body = { code, own: paused ? undefined : plan.value, paused }
  const saved = await run(() => call('POST', '/api/cross-checks', body), paused ? '已停用' : '已启用，半分钟内开始比对')
  if (!saved) return
  if (!paused) remember(draftKey, undefined)
  await page.close()
  await router.push('/cross-checks')
}
</script>

<template>
  <div class="head in-row to-ends gap-below">
    <div>
      <h1>
        {{ plainText(plan.title) || '新建比对' }}<template v-if="shown && plan.steps.length">：试算<span class="bad">命中 {{ partiesOf('hit') }} 家</span>
          <template v-if="partiesOf('unjudged')">，<span class="near caution">{{ partiesOf('unjudged') }} 家无法判断</span></template>
        </template>
      </h1>
      <p class="hint">
        本局自建比对 · {{ isChanged ? '草稿已保存在本机' : check?.state === 'paused' ? '已停用' : check ? '已启用' : '尚未启用' }} · 试算不产生线索
        <button v-if="isChanged" type="button" class="as-link" @click="discard">放弃修改</button>
      </p>
    </div>
    <div class="buttons">
      <span class="hint">启用后，任一表更新即重新比对</span>
      <el-button v-if="code" :disabled="isChanged" :title="isChanged ? '请先保存修改' : undefined"
        @click="perform(() => download(`/api/cross-checks/${code}/file`))">导出规则文件</el-button>
      <el-button v-if="check && check.state !== 'paused'" :disabled="isSaving" @click="save(true)">停用</el-button>
      <el-button type="primary" :loading="isSaving" @click="save(false)">{{ check && check.state !== 'paused' ? '保存修改' : '启用比对' }}</el-button>
    </div>
  </div>
  <div class="panes">
    <section class="card rule" aria-label="比对规则">
      <header>
        <h2>比对规则</h2><span class="hint">点击词块即可修改</span>
        <span class="hint file at-end">导入其他单位的规则文件 <FileChoice :id="`plan-file-${code}`" accept=".json" @chosen="takeFile" /></span>
      </header>
      <p v-for="lack in lacks" :key="lack" class="fault">{{ plainText(lack) }} <RouterLink to="/cross-checks/import">导入表格 ›</RouterLink></p>
      <div class="part">
        <h3>名称</h3>
        <div><el-input v-model="plan.title" maxlength="40" placeholder="如：废机油去向不明" aria-label="名称" /></div>
      </div>
      <div class="part">
        <h3>查找</h3>
        <div class="words">
          在 <WordBlock :value="plan.table" :choices="tableChoices" label="查找的表" tone="own" @choose="chooseTable" /> 中
          <template v-if="partyChoices.length">
            按
            <WordBlock :value="plan.byOther ? '往来单位' : '单位'" :choices="partyChoices" label="当事人" tone="own" @choose="plan.byOther = $event !== '单位'" />
            查找，结果 <WordBlock :value="plan.per" :choices="choicesOf(words.PlanPeriod)" label="结果的分期" @choose="plan.per = $event" />
            <button type="button" class="as-link" @click="showTable(plan.table)">查看原表</button>
          </template>
          <RouterLink v-else to="/cross-checks/import">没有所需的表？请先导入表格 ›</RouterLink>
        </div>
      </div>
      <template v-if="plan.table">
        <div v-for="(step, at) in plan.steps" :key="step.id" class="part" role="group" :aria-label="`第${at + 1}步`">
          <h3>
            第{{ at + 1 }}步 <small class="hint">{{ words.PlanShape[step.shape].word }}</small>
            <small v-if="countLeft(step.id) !== undefined" class="hint">余 <b>{{ countLeft(step.id) }}</b> 家</small>
            <button type="button" class="as-link" :aria-label="`删除第${at + 1}步`" @click="plan.steps.splice(at, 1)">删除</button>
          </h3>
          <div>
            <StepFields :model-value="step" :plan="plan" :at="at" :tables="tables" :table-choices="tableChoices" :counts="countTests(step.id)"
              @show="showTable" />
          </div>
        </div>
        <div v-if="!plan.steps.length" class="part">
          <h3>第1步</h3>
          <div class="shapes">
            <button v-for="shape in shapes" :key="shape" type="button" @click="addStep(shape)">
              <b>{{ words.PlanShape[shape].word }}</b><span class="hint">{{ shapeExamples[shape] }}</span>
            </button>
          </div>
        </div>
        <div v-else class="part more">
          <WordBlock v-if="plan.steps.length < MAX_STEPS" :choices="shapeChoices" label="添加一步" action="＋ 添加一步" @choose="addStep" />
          <el-checkbox v-model="plan.lenient">存在空值、缺少时刻或名称相近的记录照常比对，不列为无法判断</el-checkbox>
        </div>
        <div class="part">
          <h3>表述</h3>
          <div><WordingFields v-model="plan.wording" :scope="scopeAfter(plan, tables, plan.steps.length)" :proposed="proposed" /></div>
        </div>
        <div class="part">
          <h3>案由</h3>
          <div>
            <CauseFields v-model="plan.causes" :known="tried?.causes ?? []" />
            <el-input :model-value="plan.nextStep ?? ''" class="advice" maxlength="300" placeholder="核查要点，如：废机油是否仍在厂内贮存" aria-label="核查要点"
              @update:model-value="plan.nextStep = $event || null" />
          </div>
        </div>
      </template>
    </section>
    <section class="card trial" aria-label="试算结果" :aria-busy="isBusy">
      <header>
        <h2>试算结果</h2><span class="hint" role="status">{{ isBusy ? '正在试算…' : '随规则即时更新' }}</span>
        <span v-if="change" class="hint file at-end">命中较修改前{{ change > 0 ? '多' : '少' }} {{ Math.abs(change) }} 家</span>
      </header>
      <p v-if="fault && plan.table" class="fault" role="alert">{{ plainText(fault) }}</p>
      <TrialResult v-else-if="shown" :tried="shown" @open="opened = { wanted: $event, own: plan }" />
      <EmptyState v-else-if="!plan.table" kind="empty" title="请先选择要查找的表" detail="每次修改规则，均按已导入的全部数据重新试算。" />
    </section>
  </div>
  <CheckRows v-if="opened" :wanted="opened.wanted" :code="code" :own="opened.own" @close="opened = undefined" />
</template>

<style scoped>
.head h1, .head p, h2, h3 { margin: 0; } .bad { color: var(--overdue-text); }
.buttons, header, .words { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); } .buttons .el-button { margin: 0; }
.panes { display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 2fr); gap: var(--gap-3); height: calc(100vh - 190px); min-height: 460px; }
.rule, .trial { margin: 0; padding: 0; overflow-y: auto; } .trial { display: flex; flex-direction: column; }
header { min-height: 34px; padding: var(--gap-1) var(--gap-3); }
.file :deep(.choice .hint) { display: none; } .trial header { border-bottom: 1px solid var(--line); }
.part { display: flex; gap: var(--gap-2); padding: 10px var(--gap-3); border-top: 1px solid var(--line); }
.part > div { flex: 1; min-width: 0; } .words { gap: var(--gap-1); }
h3 { flex: none; width: 76px; line-height: 28px; }
h3 small, h3 button { display: block; font-size: 12px; font-weight: 400; line-height: 18px; }
.more { flex-wrap: wrap; align-items: center; justify-content: space-between; padding-top: var(--gap-1); padding-bottom: var(--gap-1); }
.more .el-checkbox { font-weight: 400; white-space: normal; }
.shapes { display: grid; grid-template-columns: repeat(auto-fill, minmax(180px, 1fr)); gap: var(--gap-2); }
.shapes button {
  display: flex; flex-direction: column; padding: var(--gap-2); border: 1px solid var(--el-border-color); border-radius: var(--radius); background: none;
  color: inherit; font: inherit; text-align: left; cursor: pointer;
}
.shapes button:hover { border-color: var(--accent); background: var(--accent-soft); }
.advice { margin-top: 6px; }
.fault { margin: 0; padding: var(--gap-3); background: var(--el-color-warning-light-9); color: var(--near-text); overflow-wrap: anywhere; }
@media (max-width: 1000px) { .panes { grid-template-columns: minmax(0, 1fr); height: auto; } }
</style>
