<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import FileLinks from '@/ui/FileLinks.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, factText, plainText } from '@/ui/format'
import { caseStates, yuan, type CaseFileView } from '../ordinary/case'
import { spansOfRounds } from './days'
import DayStrip from './DayStrip.vue'

/** On the page of a case: its orders to rectify round by round, and the daily fine that they give. */
const props = defineProps<{ file: CaseFileView }>()
defineEmits<{ done: [] }>()
const orders = computed(() => props.file.orders)
const isDefied = computed(() => orders.value.some(order => order.finding === 'continuing' || order.finding === 'refused'))
const load = useLoad(async () => (isDefied.value ? await get(`/api/cases/${props.file.case.id}/rounds`) : undefined))
watch(() => props.file.case.version, () => void load.reload())
const hasRounds = computed(() => orders.value.length > 1 || isDefied.value || orders.value.some(order => !!order.plannedOn || !!order.reports))
const dailyFine = computed(() => props.file.daily)
const sheet = computed(() => load.data.value)
const findings = { corrected: '已改正', continuing: '仍在继续', stopped: '已停止排放', refused: '拒绝、阻挠复查' }
</script>

<template>
  <section v-if="dailyFine" class="card in-column-close small-text" aria-label="按日计罚">
    <h2>按日计罚：{{ dailyFine.days }} 日，{{ yuan(dailyFine.total) }}</h2>
    <DayStrip :spans="spansOfRounds(dailyFine.stretches)" between="不计" />
    <ol><li v-for="line in dailyFine.working" :key="line">{{ plainText(line) }}</li></ol>
    <p>原处罚决定：<RouterLink :to="`/cases/${file.originalId}`">{{ dailyFine.originalNumber }}</RouterLink></p>
  </section>
  <section v-else-if="hasRounds" class="card in-column-close small-text" aria-label="责令改正和复查">
    <h2>责令改正和复查</h2>
    <p v-for="(order, at) in orders" :key="order.paperId">
      <RouterLink :to="`/papers/${order.paperId}`">第{{ at + 1 }}轮</RouterLink>
      {{ order.servedOn ? `${dayText(order.servedOn)} 送达` : '尚未送达' }}；{{
        order.finding ? `${factText(order.reinspectedOn ?? '')} 复查，${findings[order.finding]}：${plainText(order.findingNote ?? '')}`
        : order.plannedOn ? `定于 ${dayText(order.plannedOn)} 暗查（当事人无法查看）` : '尚未复查'
      }}
      <span v-for="(report, place) in order.reports ?? []" :key="place" class="report">
        当事人于 {{ dayText(report.on) }} 报告改正情况：{{ plainText(report.text) }} <FileLinks :ids="report.fileIds" />
      </span>
    </p>
    <template v-if="sheet">
      <DayStrip v-if="sheet.rounds.some(round => round.days > 0)" :spans="spansOfRounds(sheet.rounds)" between="不计" />
      <ol><li v-for="line in sheet.working" :key="line">{{ plainText(line) }}</li></ol>
      <p v-for="one in sheet.cases" :key="one.id">
        <RouterLink :to="`/cases/${one.id}`"><b>按日连续处罚</b> {{ one.number || '待立案' }}</RouterLink>
        {{ one.days }} 日，{{ yuan(one.total) }}，{{ caseStates[one.state].word }}
      </p>
    </template>
  </section>
</template>

<style scoped>
.report { display: block; color: var(--ink-2); }
ol { display: grid; gap: 2px; margin: 0; padding: 0; color: var(--ink-2); list-style: none; }
</style>
