<script setup lang="ts">
import { computed, onActivated, ref } from 'vue'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import { useMenuChoices } from '@/frame/menuChoices'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { minuteText, plainText } from '@/ui/format'
import { largeOf, stopOnlyExceedances, stopsOf, whoOf } from './guide'
import SampleSheet from './SampleSheet.vue'
import StageBar from './StageBar.vue'
import StepTable from './StepTable.vue'
import { useOwnWork } from './useOwnWork'

/** 开通向导: what this installation still lacks before it can issue its first decision. */
const mostCards = 3
const [session, choices, { otherPost, go }] = [useSession(), useMenuChoices(), useOwnWork()]
const load = useLoad(() => get('/api/opening'))
const sample = useLoad(() => get('/api/opening/sample'))
const reload = () => Promise.all([load.reload(), sample.reload()])
// Reloads on return to the page, because the user has just completed a step.
onActivated(() => { if (!load.loading.value) void reload() })

const stops = computed(() => (load.data.value ? stopsOf(load.data.value) : []))
const largeCaseStops = computed(() => (load.data.value ? largeOf(load.data.value) : []))
// While any gap blocks every case, only those gaps are shown.
const cards = computed(() => (stops.value.length ? stops.value : largeCaseStops.value))
const stages = computed(() => load.data.value?.trial.map(({ stage, state, who }) => ({
  word: words.TrialStage[stage].word, said: (state === 'passes' && plainText(who.join('、'))) || words.TrialState[state].word, look: state,
})) ?? [])
const incompleteCount = computed(() => load.data.value?.steps.filter(step => step.state === 'incomplete').length)
const showsAllStops = ref(false)
const isSampleOpen = ref(false)
// A bureau with outlets should expect loggers, so switching loggers off is offered only without outlets.
const noOutlets = computed(() => load.data.value?.steps.some(step => step.lacks.some(lack => lack.path === '/sources/import?kind=outlets')))

async function setNoLoggers(none: boolean) {
  await perform(() => call('PUT', '/api/opening/loggers', { none }))
  await Promise.all([choices.load(), reload()])
}

const print = () => window.print()
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: guide }">
      <div class="guide">
        <header>
          <h1 v-if="stopOnlyExceedances(stops)">
            <em>还差 {{ stops.length }} 项</em>，方可办理超标案件<small>；其他案件可办理</small>
          </h1>
          <h1 v-else-if="stops.length"><em>还差 {{ stops.length }} 项</em>，方可作出第一份处罚决定</h1>
          <h1 v-else-if="largeCaseStops.length">能办一般案件<small>，较大的案件还差 {{ largeCaseStops.length }} 项</small></h1>
          <h1 v-else>已具备办案条件，可正式使用<small v-if="incompleteCount">；另有 {{ incompleteCount }} 步的缺项请尽早补齐</small></h1>
          <p class="hint">
            <template v-if="guide.day">开通第 {{ guide.day }} 天 · </template>按 {{ minuteText(guide.at).slice(11) }} 的数据计算
            <button type="button" class="as-link no-print" @click="reload">重新计算</button>
          </p>
        </header>
        <section class="card trial">
          <h2>办案条件检查 <small>按现有的人员、规则和机关信息，模拟办理一个一般案件和一个有听证、集体讨论的较大案件</small></h2>
          <StageBar :stages="stages" />
          <ul v-if="cards.length" class="cards unmarked" :class="{ large: !stops.length }">
            <li v-for="(stop, at) in showsAllStops ? cards : cards.slice(0, mostCards)" :key="`${stop.step} ${stop.title}`" :class="{ first: at === 0 }">
              <h3>{{ plainText(stop.title) }}</h3>
              <p class="grow muted small-text">{{ plainText(stop.detail) }}</p>
              <footer>
                <span class="hint">
                  {{ stop.stops ? `影响${words.TrialStage[stop.stops].word}` : '不影响一般案件' }} · 第 {{ stop.step }} 步 · {{ whoOf(stop) }}
                </span>
                <el-button v-if="stop.mine || otherPost(stop)" :type="stop === cards.find(one => one.mine) ? 'primary' : 'default'" @click="go(stop)">
                  {{ stop.action }}
                </el-button>
              </footer>
            </li>
          </ul>
          <button v-if="cards.length > mostCards" type="button" class="as-link more no-print small-text gap-above" @click="showsAllStops = !showsAllStops">
            {{ showsAllStops ? '收起' : `另有 ${cards.length - mostCards} 件 ›` }}
          </button>
        </section>
        <div class="below">
          <section class="card table">
            <h2>
              开通步骤 <small>完成 {{ guide.steps.filter(step => step.state === 'done').length }} 步。状态根据数据自动判断，无需勾选；可不按顺序完成</small>
              <RouterLink to="/manual/opening" class="no-print">开通说明 ›</RouterLink>
              <button type="button" class="as-link no-print" @click="print">打印分工表 ›</button>
            </h2>
            <div class="scroll rolls"><StepTable :steps="guide.steps" /></div>
            <p v-if="choices.noLoggers || noOutlets" class="hint loggers no-print">
              {{ choices.noLoggers ? '本局不接收自动监测数据，相关的步骤、菜单和手册在登记第一台监测设备后显示。' : '没有自动监测设备，或数据直传上级平台？' }}
              <button v-if="session.may('managePeople')" type="button" class="as-link" @click="setNoLoggers(!choices.noLoggers)">
                {{ choices.noLoggers ? '立即显示' : '本局不接收自动监测数据' }}
              </button>
              <template v-else-if="!choices.noLoggers">请安全管理员在此登记。</template>
            </p>
          </section>
          <section v-if="sample.data.value" class="card paper no-print">
            <h2>当前决定书预览 <button type="button" class="as-link" @click="isSampleOpen = true">查看完整样张 ›</button></h2>
            <SampleSheet :sample="sample.data.value" short />
            <el-dialog v-model="isSampleOpen" title="处罚决定书样张（不占文号）" width="min(820px, 96vw)" top="4vh">
              <SampleSheet :sample="sample.data.value" @click="isSampleOpen = !($event.target as HTMLElement).closest('a')" />
            </el-dialog>
          </section>
        </div>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.guide { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap-3); }
header { display: flex; flex-wrap: wrap; align-items: baseline; justify-content: space-between; }
h1 small { color: var(--near-text); font-size: 16px; } h1 em { color: var(--overdue-text); font-style: normal; }
h2 { display: flex; flex-wrap: wrap; align-items: baseline; margin-bottom: var(--gap-2); }
h2 small { flex: 1; margin-left: var(--gap-2); color: var(--ink-2); font-size: 13px; font-weight: 400; }
h2 > a, h2 > button { margin-left: var(--gap-3); font-size: 13px; font-weight: 400; }
.trial { padding: var(--gap-3) var(--gap-4); }
.cards { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(320px, 100%), 1fr)); gap: var(--gap-3); margin: var(--gap-3) 0 0; }
.cards li { display: flex; flex-direction: column; padding: var(--gap-2) var(--gap-3); border: 1px solid #e3b7b1; border-radius: var(--radius); }
.loggers { padding: var(--gap-2) var(--gap-4); border-top: 1px solid var(--line); }
.cards.large li { border-color: var(--near); background: #fffaf0; }
.cards .first { background: #fdf5f4; }
footer { display: flex; align-items: center; justify-content: space-between; min-height: 32px; margin-top: var(--gap-1); }
.below { display: grid; grid-template-columns: minmax(0, 1fr) 340px; gap: var(--gap-3); align-items: start; }
.table { padding: var(--gap-3) 0 0; } .table h2 { padding: 0 var(--gap-4); }
.paper { padding: var(--gap-3); } .paper h2 { justify-content: space-between; }
@media (max-width: 1240px) { .below { grid-template-columns: minmax(0, 1fr); } }
@media print { .below { display: block; } }
</style>
