<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { get, take } from '@/api/client'
import type { EntityOf } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import CorrectionBar from '@/ui/correct/CorrectionBar.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { DAY, dayText, numberText, plainText, toMillis } from '@/ui/format'
import DrawCauses from './DrawCauses.vue'
import DrawCounties from './DrawCounties.vue'
import DrawCrews from './DrawCrews.vue'
import DrawPace from './DrawPace.vue'
import { tasksOf, type Progress, type Shown } from './progress'

/** Progress of a draw: whether it will be finished and published in time, and what delays it. */
const props = defineProps<{ draw: EntityOf<`/api/draws/${string}`>, version: number }>()
const emit = defineEmits<{ changed: [], proof: [] }>()
const id = props.draw.id
const session = useSession()
const isManager = session.may('dispatchTasks') || session.may('approveFiling')
usePage(() => `${props.draw.year}年第${props.draw.quarter}季度抽查`)
const load = useLoad(() => get(`/api/draws/${id}/progress`))
const proof = useLoad(() => get(`/api/draws/${id}/recomputed`))
// Each task that this page dispatches raises a live signal. The page ignores these signals and reloads when dispatching has finished.
const isSending = ref(false)
useLive(['draws', 'tasks'], () => { if (!isSending.value) void load.reload() }, 3000)
function onChanged() { emit('changed'); void load.reload() }

const shownGroup = shallowRef<Shown>()
const isDialogOpen = ref(false)
function showVisits(some: Shown) { [shownGroup.value, isDialogOpen.value] = [some, true] }

const isRunning = computed(() => props.draw.state === 'drawn')
const quotaText = computed(() => props.draw.quotas.filter(one => one.count).map(one => `${one.name.replace('监管对象', '')} ${one.count} 家`).join('，'))
const countStuck = (now: Progress) => now.causes.filter(one => one.key !== 'Send-unsent-').reduce((all, one) => all + one.taskIds.length, 0)
const daysLeft = (now: Progress) => Math.round((toMillis(props.draw.publishBy) - toMillis(now.today)) / DAY)

function describeProgress({ all }: Progress) {
  if (!isRunning.value) return `${all.total} 家已完成检查并公开`
  if (all.total && all.toDispatch === all.total) return `抽中 ${all.total} 家，尚未派发`
  if (all.done === all.total) return `${all.total} 家均已检查，${all.total - all.closed} 家尚未办结`
  const lead = all.done - all.expected
  return `抽中 ${all.total} 家，已检查 ${all.done} 家，${lead < 0 ? `落后计划 ${-lead} 家` : lead ? `超前计划 ${lead} 家` : '与计划持平'}`
}

function listSteps({ all, calledOff }: Progress) {
  const buildStep = (word: string, count: number) => ({
    word, share: all.total ? count / all.total : 1, text: `${count} 家${count < all.total ? `，还差 ${all.total - count} 家` : ''}`,
  })
  const objects = props.draw.quotas.reduce((sum, one) => sum + one.objects, 0)
  return [
    { word: '封存名录', share: 1, text: `${dayText(props.draw.preparedAt)} · ${numberText(objects)} 家` },
    { word: '随机抽取', share: 1, text: `${dayText(props.draw.drawnAt!)} · ${calledOff ? `另有 ${calledOff} 家已撤销` : '两人见证'}` },
    buildStep('派发', all.total - all.toDispatch), buildStep('检查', all.done), buildStep('核验办结', all.closed),
  ]
}

async function publishFinished(count: number) {
  if (!await confirmAction(`已办结的 ${count} 家立即公开，其余企业办结一家、公开一家。`, '先公开已办结的')) return
  await perform(() => take(`/api/draws/${id}`, 'publishFinished', props.version), '已公开')
  onChanged()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="draw-progress">
        <header>
          <div>
            <h1>{{ describeProgress(data) }}<template v-if="countStuck(data)">；<em>{{ countStuck(data) }} 家需另行安排</em></template></h1>
            <p class="hint">
              {{ draw.year }}年第{{ draw.quarter }}季度{{ draw.scope ? `定向抽查（${plainText(draw.scope)}）` : '双随机抽查' }} · {{ draw.number }} · {{ quotaText }}
            </p>
          </div>
          <template v-if="isRunning">
            <p v-if="data.all.done < data.all.total" class="clock">
              <span class="hint">{{ dayText(data.visitBy) }}前查完</span>
              <b :class="!data.workdays.length ? 'bad' : data.all.done < data.all.expected ? 'near' : ''">
                {{ data.workdays.length ? `剩余 ${data.workdays.length} 个工作日` : '已过期限' }}
              </b>
            </p>
            <p class="clock">
              <span class="hint">{{ dayText(draw.publishBy) }}前公开</span>
              <b>{{ draw.partlyAt ? '已办结部分已公开' : daysLeft(data) > 0 ? `剩 ${daysLeft(data)} 天` : '今天到期' }}</b>
            </p>
            <CorrectionBar :id="id" />
          </template>
        </header>
        <div class="panels" :class="{ alone: !isManager || !isRunning }">
          <section class="card">
            <h2>进度与时间 <span class="hint">各工作日累计完成检查家数（不含仅派发的任务）</span><RouterLink :to="tasksOf(id)">全部任务 ›</RouterLink></h2>
            <DrawPace :progress="data" :publish-by="draw.publishBy" />
          </section>
          <section v-if="isManager && isRunning" class="card">
            <h2>待解决问题 <span class="hint">按原因归并</span></h2>
            <DrawCauses :id="id" :version="version" :progress="data" :may-dispatch="session.may('dispatchTasks')" @done="onChanged" @show="showVisits"
              @sending="now => { isSending = now }" />
          </section>
          <section class="card">
            <h2>各区县 <span class="hint">竖线：按排期应完成数；绿色：已检查数</span></h2>
            <DrawCounties :id="id" :progress="data" @done="onChanged" />
          </section>
          <section v-if="isManager && isRunning" class="card">
            <h2>各检查组 <span class="hint">还有 {{ data.all.total - data.all.done }} 家未完成检查</span></h2>
            <DrawCrews :progress="data" @show="showVisits" />
          </section>
        </div>
        <section class="card">
          <h2>
            {{ isRunning ? '公开前待办事项' : '办理过程' }}
            <span v-if="isRunning" class="hint">公开前，名单仅派发人、审核人和承办人可见</span>
            <button type="button" class="as-link" :class="{ bad: proof.data.value?.right === false }" @click="emit('proof')">
              抽取凭证{{ !proof.data.value ? '' : proof.data.value.right ? '：已复算一致' : '：复算不一致' }} ›
            </button>
          </h2>
          <ol>
            <li v-for="step in listSteps(data)" :key="step.word">
              <span class="track"><i :class="{ whole: step.share === 1 }" :style="{ width: `${step.share * 100}%` }" /></span>
              <b class="small-text">{{ step.word }}{{ step.share === 1 ? ' ✓' : '' }}</b><span class="hint">{{ step.text }}</span>
            </li>
            <li>
              <span class="track"><i :style="{ width: !isRunning ? '100%' : draw.partlyAt ? `${data.all.closed / data.all.total * 100}%` : 0 }" /></span>
              <b class="small-text">向社会公开{{ isRunning ? '' : ' ✓' }}</b>
              <span class="hint">
                <template v-if="draw.publishedAt">{{ dayText(draw.publishedAt) }}</template>
                <button v-else-if="!draw.partlyAt && data.all.closed && session.may('dispatchTasks')" type="button" class="as-link"
                  @click="publishFinished(data.all.closed)">先公开已办结的</button>
                <template v-else>办结后自动</template>
                · <a :href="`/public/draws/${id}`" target="_blank" rel="noopener">公示页 ›</a>
              </span>
            </li>
          </ol>
        </section>
      </div>
    </template>
  </LoadState>
  <el-dialog v-model="isDialogOpen" :title="`${plainText(shownGroup?.title ?? '')}（${shownGroup?.visits.length} 家）`" width="min(820px, 94vw)" top="5vh"
    append-to-body>
    <p v-if="shownGroup?.visits.some(one => one.unstaffed)" class="hint">可指定名录库以外的持证人员，或请上级机关派人；也可在任务中改为非现场检查。</p>
    <div class="visits"><table class="ruled">
      <thead><tr><th>企业</th><th>区县</th><th>检查人员</th><th>检查日期</th><th>状态</th></tr></thead>
      <tbody><tr v-for="one in shownGroup?.visits" :key="one.id">
        <td>
          <RouterLink :to="`/tasks/${one.id}`" @click="isDialogOpen = false">{{ plainText(one.name) }}</RouterLink>
          <p v-if="one.unstaffed" class="hint">
            {{ plainText(one.unstaffed) }}。<RouterLink :to="`/tasks/${one.id}?act=dispatch`" @click="isDialogOpen = false">另行指定 ›</RouterLink>
          </p>
          <p v-if="one.nobodyInOn.length" class="hint">
            {{ one.nobodyInOn.map(day => dayText(day)).join('、') }}登记上门无人。
            <RouterLink v-if="one.enterpriseId" :to="`/sources/${one.enterpriseId}`" @click="isDialogOpen = false">查看档案 ›</RouterLink>
          </p>
        </td>
        <td>{{ one.county }}</td>
        <td>{{ plainText(one.crew.join('、')) || '未抽到' }}</td><td>{{ one.visitOn ? dayText(one.visitOn) : '未定' }}</td>
        <td><StateTag v-bind="words.TaskState[one.state]" /></td>
      </tr></tbody>
    </table></div>
  </el-dialog>
</template>

<style scoped>
.draw-progress { display: flex; flex-direction: column; gap: var(--gap-3); }
header { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2) 28px; } header > div { flex: 1; min-width: 280px; }
h1 { line-height: 1.3; } h1 em { color: var(--overdue-text); font-style: normal; }
.clock .hint { display: block; font-size: 12px; } .clock b { color: var(--in-time-text); font-size: 17px; }
.clock .near { color: var(--near-text); } .clock .bad, h2 .bad { color: var(--overdue-text); }
.panels { display: grid; grid-template-columns: minmax(0, 3fr) minmax(400px, 2fr); gap: var(--gap-3); }
.panels.alone { grid-template-columns: minmax(0, 1fr); }
.card { display: flex; flex-direction: column; min-width: 0; padding: 0; } .panels .card:first-child { min-height: 270px; }
h2 { display: flex; align-items: baseline; gap: var(--gap-2); padding: 10px var(--gap-4); white-space: nowrap; }
h2 .hint { overflow: hidden; font-size: 12px; font-weight: 400; text-overflow: ellipsis; }
h2 a, h2 button { margin-left: auto; font-size: 12px; font-weight: 400; }
ol { display: grid; grid-template-columns: repeat(6, minmax(0, 1fr)); gap: 6px; margin: 0; padding: 0 var(--gap-4) var(--gap-3); list-style: none; }
li > * { display: block; } li .hint, li .hint button { font-size: 12px; }
.track { height: 6px; margin-bottom: 6px; overflow: hidden; border-radius: 3px; background: var(--line); }
.track i { display: block; height: 100%; background: var(--accent); } .track i.whole { background: #a8cabf; }
.visits { max-height: 70vh; overflow-y: auto; }
@media (max-width: 1100px) { .panels { grid-template-columns: minmax(0, 1fr); } ol { grid-template-columns: repeat(3, minmax(0, 1fr)); } }
</style>
