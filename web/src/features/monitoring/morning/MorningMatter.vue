<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import FileLinks from '@/ui/FileLinks.vue'
import { useLoad } from '@/ui/useLoad'
import { dateText, dayText, plainText, shortText, today, toMillis } from '@/ui/format'
import MatterCharts from './MatterCharts.vue'
import { decisionsOf, decisionWords, followsOf, needsDecision, type Decision, type Matter, type MorningList } from './morning'

/** One matter: why it is listed, its curves, whether it recurs, the enterprise's answer compared with the data, and the available decisions. */
const props = defineProps<{ matter: Matter, list: MorningList }>()
const emit = defineEmits<{ decide: [decision: Decision] }>()
const session = useSession()
const { data: history, reload } = useLoad(() => get(`/api/findings/${props.matter.findingId}/history`))
watch(() => `${props.matter.stage} ${props.matter.hits.length}`, () => void reload())
const days = computed(() => Array.from({ length: history.value?.days ?? 0 }, (_, back) => today(-back)).reverse())
const daysOf = (hits: Matter['hits']) => days.value.filter(day => hits.some(hit => dateText(hit.from) <= day && day <= dateText(toMillis(hit.to) - 1)))
const hitDays = computed(() => daysOf(history.value?.hits ?? []))
const ownDays = computed(() => daysOf(props.matter.hits))
const earlierNotes = computed(() => [
  ...(history.value?.questions ?? []).filter(one => one.answeredAt && one.path !== props.matter.question?.path).slice(0, 2)
    .map(one => `${dayText(one.answeredAt!)}企业称${one.cause}：${one.answer}`),
  ...(history.value?.decisions ?? []).filter(one => one.endedAt || one.lastDay < today()).slice(0, 2)
    .map(one => `${dayText(one.at)}${one.by}定为正常（${one.endedAt ? '已撤回或更改' : '已到期'}）：${one.reason}`),
])

const offeredDecisions = computed(() => (session.may('reviewData') ? decisionsOf(props.matter) : []))
function decisionLabel(decision: Decision) {
  if (decision === 'ask' && props.matter.question) return '再次向企业核实'
  return decision === 'normal' && props.matter.stage === 'normal' ? '更改日期或理由' : decisionWords[decision]
}
</script>

<template>
  <section class="matter" :aria-label="matter.subject">
    <div class="scrolls">
      <div class="part">
        <h2>{{ matter.subject }}<RouterLink class="beside-heading" :to="`/findings/${matter.findingId}`">判断依据 ›</RouterLink></h2>
        <p class="hint">
          <RouterLink :to="`/sources/${matter.enterpriseId}`">{{ plainText(matter.enterpriseName) }}</RouterLink>
          · {{ plainText(matter.outletName) }} · {{ matter.cause }} ·
          归并 {{ matter.hits.length }} 条异常 · {{ plainText(matter.say) }}
        </p>
        <p class="reasons">
          <b>得分 {{ matter.score.toFixed(2) }}</b><small v-if="matter.mayBeClue">线索的阈值 {{ list.clueFrom }}</small>
          <span v-for="reason in matter.reasons" :key="reason">{{ reason }}</span>
        </p>
        <p v-if="matter.normal" :class="matter.normal.worse ? 'bad' : 'hint'">
          {{ plainText(matter.normal.by) }}定为正常，至{{ dayText(matter.normal.lastDay) }}：{{ plainText(matter.normal.reason) }}。
          <template v-if="matter.normal.worse">此后{{ matter.normal.worse }}，提前恢复核实。</template>
          <template v-else-if="matter.normal.lastDay < today()">已到期，当时认可的异常仍不计分；如认定有误，可撤回结论。</template>
        </p>
        <MatterCharts :matter="matter" />
      </div>
      <div v-if="history" class="part">
        <h3>是否反复 <small>近 {{ days.length }} 天中有 {{ hitDays.length }} 天</small></h3>
        <div class="days" role="img" :aria-label="`出现在${hitDays.map(dayText).join('、')}`">
          <i v-for="day in days" :key="day" :class="{ hit: hitDays.includes(day), own: ownDays.includes(day) }" :title="dayText(day)" />
        </div>
        <p class="ends hint"><span>{{ dayText(days[0]!) }}</span><span>深色为本次，浅色为以往</span><span>今天</span></p>
        <p v-for="line in earlierNotes" :key="line" class="hint">{{ plainText(line) }}</p>
      </div>
      <div class="part two">
        <div>
          <h3>
            企业答复
            <small v-if="matter.question?.answeredAt">{{ shortText(matter.question.answeredAt) }} · {{ plainText(matter.question.answeredBy ?? '') }}</small>
          </h3>
          <p v-if="!matter.question" class="hint">{{ matter.draft ? '尚未向企业核实。' : '疑似弄虚作假，本局不事先向企业核实。' }}</p>
          <template v-else>
            <p v-if="matter.question.answer" class="said">{{ plainText(matter.question.answer) }}</p>
            <p v-else class="hint">{{ shortText(matter.question.askedAt) }} 已向企业核实，应于 {{ shortText(matter.question.dueAt) }} 前答复。</p>
            <FileLinks v-if="matter.question.fileIds.length" :ids="matter.question.fileIds" />
            <RouterLink :to="matter.question.path">{{ matter.question.path.startsWith('/orders') ? '打开督办单' : '查看核实情况' }} ›</RouterLink>
          </template>
        </div>
        <div>
          <h3>与数据对照</h3>
          <p v-for="check in matter.checks" :key="check.claim">
            <span :class="check.holds ? 'good' : 'bad'">{{ check.holds ? '✓ 相符' : '✕ 不符' }}</span> <b>{{ check.claim }}</b>：{{ check.found }}
          </p>
          <p v-if="!matter.checks.length" class="hint">{{ matter.question?.answeredAt ? '答复的次日结束后，方可判断异常是否持续。' : '企业答复后，在此与数据标记和此后的数据对照。' }}</p>
        </div>
      </div>
    </div>
    <footer v-if="offeredDecisions.length">
      <div v-for="(key, at) in offeredDecisions" :key="key">
        <el-button :type="at === 0 && needsDecision(matter) ? 'primary' : 'default'" @click="emit('decide', key)">{{ decisionLabel(key) }}</el-button>
        <p class="hint">{{ followsOf(list)[key] }}</p>
      </div>
    </footer>
    <footer v-else-if="matter.stage === 'clue'">
      <RouterLink :to="`/clues?enterpriseId=${matter.enterpriseId}`">已转线索，查看该企业的线索 ›</RouterLink>
      <p class="hint">如转线索有误，请打开线索，点击右上角的“更正或撤回”并选择“整件撤回”，本件将重新列出。</p>
      <p class="hint">监控中心可自行撤回；如已安排检查，请联系执法负责人；到场后无法撤回。</p>
    </footer>
  </section>
</template>

<style scoped>
.matter { display: flex; flex-direction: column; overflow: hidden; background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
.scrolls { flex: 1; min-height: 0; overflow-y: auto; font-size: 13px; }
.part { padding: 10px 14px; } .part + .part { border-top: 1px solid var(--line); }
h2 { display: flex; justify-content: space-between; align-items: baseline; font-size: 17px; }
h3 { margin-bottom: 6px; } small { margin-left: 4px; color: var(--ink-2); font-size: 12px; font-weight: 400; }
.reasons { display: flex; flex-wrap: wrap; align-items: baseline; gap: 4px 6px; margin-top: 4px; }
.reasons span { padding: 0 8px; border-radius: var(--radius); background: var(--page); }
.days { display: flex; gap: 3px; } .days i { flex: 1; height: 18px; border-radius: 3px; background: #e9edeb; }
.days .hit { background: var(--near); opacity: 0.4; } .days .own { opacity: 1; }
.ends { display: flex; justify-content: space-between; }
.two { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-6); } .two p { margin-bottom: 4px; }
.said { padding: 8px 12px; border-radius: var(--radius); background: var(--page); font-size: 14px; white-space: pre-wrap; overflow-wrap: anywhere; }
.bad { color: var(--overdue-text); font-weight: 600; } .good { color: var(--in-time-text); }
footer { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: var(--gap-4); padding: 10px 14px; border-top: 1px solid var(--line); }
footer { background: var(--page); }
footer p { margin-top: 4px; font-size: 12px; }
</style>
