<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { get, getAll } from '@/api/client'
import { words } from '@/api/words'
import FileAmounts from '@/features/registry/file/FileAmounts.vue'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayName, plainText } from '@/ui/format'
import DutyYear from './DutyYear.vue'
import PermitQuestions from './PermitQuestions.vue'
import QuestionActs from './QuestionActs.vue'
import ReportCard from './ReportCard.vue'
import { tonnes, unsettled } from './permit'

/** A plant's compliance with its permit. The heading shows the most serious open finding, or the finding of the report named in the URL. */
const session = useSession()
const router = useRouter()
const page = usePage(() => load.data.value?.name)
const id = page.param('id')
const isBureau = session.may('readClues')
const load = useLoad(() => get(`/api/sources/${id}/permit`))
const gaps = useLoad(async () => (isBureau ? await getAll('/api/permit-gaps', { enterpriseId: id }) : []))
const missingPermits = useLoad(async () => (isBureau ? await getAll('/api/permit-missing', { enterpriseId: id }) : []))
function reload() { for (const one of [load, gaps, missingPermits]) void one.reload() }
useLive(['permits', 'sources', 'material-requests', 'amounts'], reload)

const period = computed(() => (typeof page.route.query.period === 'string' ? page.route.query.period : ''))
const showPeriod = (name: string) => void router.replace({ path: page.route.path, query: { period: name } })
const missingPermit = computed(() => missingPermits.data.value?.[0])
const gap = computed(() => {
  const all = gaps.data.value ?? []
  return all.find(one => one.period === period.value) ?? (missingPermit.value && unsettled(missingPermit.value) ? undefined : all.find(unsettled))
})
const question = computed(() => gap.value ?? missingPermit.value)
const missedDue = computed(() => load.data.value?.duties.flatMap(duty => duty.dues).find(due => due.state === 'missed'))
</script>

<template>
  <LoadState :load="load" :rows="12">
    <template #default="{ data }">
      <article class="permit">
        <header class="card head">
          <div class="said">
            <h1 v-if="gap">{{ gap.period }}执行报告的{{ plainText(gap.factorName) }}<em>比实测少 {{ tonnes(gap.gap) }} 吨</em></h1>
            <h1 v-else-if="missingPermit">{{ missingPermit.lack === 'needed'
              || missingPermit.lack === 'depends' ? '档案中无许可证，请核实是否应当持证。' : words.PermitLack[missingPermit.lack].word }}</h1>
            <h1 v-else-if="missedDue">{{ plainText(missedDue.title) }}<em>逾期未完成</em></h1>
            <h1 v-else>{{ data.number || data.level ? '排污许可执行情况' : '档案中尚未登记排污许可证' }}</h1>
            <p class="in-row-wide muted small-text">
              <RouterLink :to="`/sources/${id}`"><b>{{ plainText(data.name) }}</b></RouterLink>
              <span v-if="data.number">{{ data.number }}</span><span v-if="data.level">{{ data.level }}</span>
              <span v-if="data.validTo">有效至 {{ dayName(data.validTo) }}</span>
              <RouterLink :to="`/sources/${id}?part=entries`">许可证及其规定的事项 ›</RouterLink>
            </p>
            <p v-if="missingPermit" class="hint">{{ missingPermit.why }}。</p>
            <p v-if="question?.remark"><StateTag v-bind="words.PermitQuestionState[question.state]" /> {{ plainText(question.remark) }}</p>
          </div>
          <div v-if="question" class="no-print"><QuestionActs :rows="[question]" @done="reload" /></div>
        </header>
        <DutyYear v-if="data.duties.length" :permit="data" :gaps="gaps.data.value ?? []" @report="showPeriod" @changed="reload" />
        <p v-else class="card hint">档案中登记了重点管理或简化管理的排污许可证后，在此列出其规定的义务；已关闭的单位不再列出。</p>
        <div :class="{ two: isBureau }">
          <ReportCard v-if="isBureau && gaps.data.value" :source="id" :today="data.today" :period="period || gap?.period" @show="showPeriod"
            @changed="reload" />
          <div class="permit">
            <PermitQuestions v-if="isBureau && data.duties.length" :source="id" />
            <FileAmounts v-if="session.may('readReadings')" :enterprise="id" :day="data.today" :past="false" />
          </div>
        </div>
      </article>
    </template>
  </LoadState>
</template>

<style scoped>
.permit { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap-3); }
.head { display: flex; flex-wrap: wrap; justify-content: space-between; gap: var(--gap-3); }
.said { flex: 1 1 520px; overflow-wrap: anywhere; }
h1 em { color: var(--near-text); font-style: normal; }
.two { display: grid; grid-template-columns: minmax(0, 1fr) 360px; gap: var(--gap-3); align-items: start; }
@media (max-width: 1200px) { .two { grid-template-columns: minmax(0, 1fr); } }
</style>
