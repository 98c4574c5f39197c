<script setup lang="ts">
import { computed, onBeforeUnmount, ref } from 'vue'
import { call, get } from '@/api/client'
import { asProblem } from '@/api/problem'
import { usePage } from '@/frame/usePage'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { useLoad } from '@/ui/useLoad'
import { dayOfCell, paperDate, today } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import TermEditor from './TermEditor.vue'
import TrialResult from './TrialResult.vue'
import {
  colourWords, dayKinds, grouped, newLevel, periods, shortestPeriod, weekdays, type Level, type Rule, type Scope, type Trial,
  type TrialView,
} from './condition'

/** Creates or edits an alarm condition, which can be tested on past data before it is saved. */
const page = usePage(() => (id ? `修改：${model.value.name}` : undefined))
const id = page.route.params['id'] as string | undefined
const choices = useLoad(() => get('/api/alarm-conditions/choices'))
const model = ref<{ name: string, scope: Scope, rule: Rule, reason: string, version: number }>({
  name: '', scope: { medium: 'air', division: '', industries: [], outletIds: [] },
  rule: { levels: [newLevel('报警', 'orange')], repeat: null, schedule: null }, reason: '', version: 0,
})
if (id) void get(`/api/alarm-conditions/${id}`).then((file) => {
  model.value = {
    name: file.condition.name, scope: file.scope,
    rule: { ...file.rule, levels: file.rule.levels.map(level => ({ ...level, when: grouped(level.when) })) }, reason: '',
    version: file.condition.version,
  }
})

const defaultLevels: [string, Level['colour']][] = [['提示', 'blue'], ['预警', 'yellow'], ['报警', 'orange']]
function addLevel() {
  const [name, colour] = defaultLevels.find(([name]) => !model.value.rule.levels.some(level => level.name === name)) ?? ['报警', 'red']
  model.value.rule.levels.push(newLevel(name, colour))
}
const isRepeating = computed({ get: () => model.value.rule.repeat !== null,
  set: (on) => { model.value.rule.repeat = on ? { everyMinutes: 120, most: 3 } : null } })
const isScheduled = computed({
  get: () => model.value.rule.schedule !== null,
  set: on => {
    model.value.rule.schedule = on ? { weekdays: [], from: '20:00:00', to: '08:00:00', days: 'every' } : null
  },
})
const outlets = computed(() => (choices.data.value?.outlets ?? []).filter(one => !model.value.scope.medium || one.medium === model.value.scope.medium))

const trialFrom = ref('')
const trialPeriod = computed(() => (choices.data.value ? shortestPeriod(model.value.rule, choices.data.value.daysKept) : 'hour'))
const daysKept = computed(() => choices.data.value?.daysKept[trialPeriod.value] ?? 7)
const earliestDate = computed(() => paperDate(today(-daysKept.value)))
const isOutOfRange = (day: Date) => dayOfCell(day) > today() || dayOfCell(day) < today(-daysKept.value)

const isTrialRunning = ref(false)
const progress = ref<TrialView>()
const trial = ref<Trial>()
const trialFault = ref('')
let activeTrialId = ''
async function runTrial() {
  [isTrialRunning.value, trialFault.value, progress.value, trial.value] = [true, '', undefined, undefined]
  try {
    const trialId = (await call('POST', '/api/alarm-conditions/try', { scope: model.value.scope, rule: model.value.rule, from: trialFrom.value || null })).id
    activeTrialId = trialId
    while (activeTrialId === trialId) {
      const view = await get(`/api/alarm-conditions/try/${trialId}`)
      progress.value = view
      if (view.fault) { trialFault.value = view.fault; break }
      if (view.result) { trial.value = view.result; break }
      await new Promise(go => setTimeout(go, 800))
    }
  }
  catch (thrown) { trialFault.value = asProblem(thrown).title }
  finally { isTrialRunning.value = false }
}
onBeforeUnmount(() => { activeTrialId = '' })
let savedId = id ?? ''
const save = async () => {
  savedId = (await (id ? call('PUT', `/api/alarm-conditions/${id}`, model.value) : call('POST', '/api/alarm-conditions', model.value))).id
}
</script>

<template>
  <div class="card page">
    <h1 class="gap-below">{{ id ? '修改报警条件' : '设置报警条件' }}</h1>
    <FormPage v-model="model" :name="id ? `alarm-condition-${id}` : 'alarm-condition'" verb="保存" next="保存后，对此后的数据按此条件监视；触发后进入值守报警，按订阅发送消息，不作为超标判定。" :save="save"
      @saved="$router.replace(`/alarm-conditions/${savedId}`)" @cancel="$router.back()">
      <FormField v-slot="{ id: field }" field="name" label="名称" required>
        <el-input :id="field" v-model="model.name" maxlength="60" placeholder="例如：锅炉二氧化硫逼近限值" />
      </FormField>
      <FormField v-slot="{ id: field }" field="scope" label="监视范围" hint="各项须同时满足；均不填时为辖区内全部排放口">
        <div class="grid">
          <el-select :id="field" v-model="model.scope.medium" aria-label="废水废气" clearable placeholder="废水和废气" :value-on-clear="null">
            <el-option value="air" label="废气" />
            <el-option value="water" label="废水" />
          </el-select>
          <DivisionSelect v-model="model.scope.division" clearable placeholder="全部行政区" aria-label="行政区" />
          <el-select v-model="model.scope.industries" multiple filterable allow-create default-first-option placeholder="行业代码前几位，例如 30" aria-label="行业" />
        </div>
        <el-select v-model="model.scope.outletIds" multiple filterable collapse-tags collapse-tags-tooltip :max-collapse-tags="2" placeholder="指定排放口（选填）"
          aria-label="点名排放口">
          <el-option v-for="one in outlets" :key="one.id" :value="one.id" :label="`${one.enterpriseName} ${one.name}`" />
        </el-select>
      </FormField>
      <FormField field="levels" label="级别和条件" required hint="从低到高逐级上升、逐级解除。持续时间按数据的时段计算：连续两个小时值均满足即为120分钟。">
        <section v-for="(level, at) in model.rule.levels" :key="at" class="level in-column-close">
          <div class="in-row">
            <b>第 {{ at + 1 }} 级</b>
            <el-input v-model="level.name" class="short" maxlength="10" :aria-label="`第${at + 1}级名称`" />
            <el-select v-model="level.colour" class="short" :aria-label="`第${at + 1}级颜色`" :options="optionsOf(colourWords)" />
            <span>满足持续</span>
            <el-input-number v-model="level.holdMinutes" :min="0" :max="10080" :controls="false" class="minutes" :aria-label="`第${at + 1}级持续分钟`" />
            <span>分钟触发；不再满足（按解除值）持续</span>
            <el-input-number v-model="level.clearMinutes" :min="0" :max="10080" :controls="false" class="minutes" :aria-label="`第${at + 1}级解除分钟`" />
            <span>分钟解除</span>
            <el-button v-if="model.rule.levels.length > 1" link type="danger" @click="model.rule.levels.splice(at, 1)">删除该级</el-button>
          </div>
          <TermEditor v-model="level.when" :choices="choices.data.value" :label="`第${at + 1}级`" />
        </section>
        <div><el-button v-if="model.rule.levels.length < 3" @click="addLevel">加一级</el-button></div>
      </FormField>
      <FormField v-slot="{ id: field }" field="repeat" label="重复报警">
        <div class="in-row">
          <el-switch :id="field" v-model="isRepeating" />
          <template v-if="model.rule.repeat">
            <span>未解除时，每</span>
            <el-input-number v-model="model.rule.repeat.everyMinutes" :min="5" :max="10080" :controls="false" class="minutes" aria-label="重复间隔分钟" />
            <span>分钟重复报警一次，最多</span>
            <el-input-number v-model="model.rule.repeat.most" :min="1" :max="100" :controls="false" class="minutes" aria-label="最多次数" />
            <span>次</span>
          </template>
          <span v-else class="hint">触发后不再重复</span>
        </div>
      </FormField>
      <FormField v-slot="{ id: field }" field="schedule" label="监视时段">
        <div class="in-row">
          <el-switch :id="field" v-model="isScheduled" />
          <template v-if="model.rule.schedule">
            <el-select v-model="model.rule.schedule.weekdays" multiple collapse-tags placeholder="每周适用日" class="week" aria-label="星期">
              <el-option v-for="(word, at) in weekdays" :key="at" :value="at + 1" :label="word" />
            </el-select>
            <el-time-picker v-model="model.rule.schedule.from" value-format="HH:mm:ss" format="HH:mm" :clearable="false" class="time" aria-label="开始" />
            <span>至</span>
            <el-time-picker v-model="model.rule.schedule.to" value-format="HH:mm:ss" format="HH:mm" :clearable="false" class="time" aria-label="结束" />
            <el-select v-model="model.rule.schedule.days" class="days" aria-label="日历" :options="optionsOf(dayKinds)" />
          </template>
          <span v-else class="hint">全天监视</span>
        </div>
        <p v-if="model.rule.schedule" class="hint">结束时间不晚于开始时间时，计至次日；节假日和调休按工作日历。时段之外不触发，已触发的报警照常解除。</p>
      </FormField>
      <FormField v-slot="{ id: field }" field="reason" label="设置理由" required>
        <el-input :id="field" v-model="model.reason" type="textarea" :rows="2" maxlength="500" placeholder="例如：按2026年值班制度第5条" />
      </FormField>
      <section class="try">
        <div class="in-row">
          <span>用</span>
          <el-date-picker v-model="trialFrom" value-format="YYYY-MM-DD" :disabled-date="isOutOfRange" placeholder="最近7天" class="from" aria-label="试算起始日" />
          <span>起的数据</span>
          <el-button :loading="isTrialRunning" @click="runTrial">试算</el-button>
          <span class="hint">条件涉及的{{ periods[trialPeriod] }}，最早可从{{ earliestDate }}起试算；不保存结果，也不通知任何人</span>
        </div>
        <div v-if="isTrialRunning" class="in-row" role="status">
          <el-progress v-if="progress?.total" :percentage="Math.floor(100 * progress.done / progress.total)" class="progress" />
          <span v-else class="hint">正在等待前面的试算</span>
        </div>
        <p v-if="trialFault" class="fault" role="alert">{{ trialFault }}</p>
        <TrialResult v-if="trial" :trial="trial" />
      </section>
    </FormPage>
  </div>
</template>

<style scoped>
.page { max-width: 1180px; }
.page :deep(.form-page) { max-width: none; }
.grid { display: grid; grid-template-columns: 160px 1fr 1.4fr; gap: var(--gap-2); margin-bottom: var(--gap-2); }
.level { padding: var(--gap-3); margin-bottom: var(--gap-2); border: 1px solid var(--line); border-radius: var(--radius); }
.short { width: 96px; }
.minutes { width: 76px; }
.week { width: 180px; }
.time { width: 110px; }
.days { width: 180px; }
.try { padding-top: var(--gap-3); border-top: 1px dashed var(--line); }
.from { width: 150px; }
.progress { width: 320px; }
</style>
