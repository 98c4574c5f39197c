<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get, take } from '@/api/client'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import RequestForm from '@/ui/RequestForm.vue'
import DetailPage from '@/ui/DetailPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { actionButtons } from '@/ui/nextActions'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { historyOf } from '@/ui/history'
import HistoryList from '@/ui/HistoryList.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText, stretchText } from '@/ui/format'
import ResponseLine from './ResponseLine.vue'
import SuspectCard from './SuspectCard.vue'
import TracingCurves from './TracingCurves.vue'
import TracingMap from './TracingMap.vue'
import WindHours from './WindHours.vue'

/** One tracing: the rise in a sentence, map and curves at the left, the suspects at the right. */
const page = usePage(() => load.data.value && `溯源 ${load.data.value.thing.siteName}`)
const id = page.param('id')
const load = useLoad(async () => {
  const [file, found] = await Promise.all([get(`/api/tracings/${id}`), get(`/api/tracings/${id}/report`)])
  return { ...file, ...found, thing: file.thing! }
})
useLive(['tracings', 'tasks'], () => void load.reload())

const pickedId = ref<string>()
watch(() => page.route.query.suspect, suspectId => { if (typeof suspectId === 'string') pickedId.value = suspectId }, { immediate: true })
const chosenSuspect = computed(() => {
  const report = load.data.value?.report
  return report && ([...report.suspects, ...report.cleared].find(one => one.enterpriseId === pickedId.value) ?? report.suspects[0])
})
const mayRespond = computed(() => load.data.value?.next.some(one => one.act === 'respond'))

const [isConcludeOpen, isSending] = [ref(false), ref(false)]
async function onAction(key: string) {
  if (key === 'conclude') isConcludeOpen.value = true
  else await perform(() => take(`/api/tracings/${id}`, key, load.data.value!.version), '已重新溯源').then(load.reload)
}
async function respond(enterpriseId: string) {
  isSending.value = true
  await perform(() => call('POST', `/api/tracings/${id}/respond`, { version: load.data.value!.version, enterpriseId }), '已发起任务')
  await load.reload()
  isSending.value = false
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: { thing, report, beyond, responses, next, steps, version, progress } }">
      <DetailPage :title="`${thing.siteName} ${thing.factorName}溯源`" :subtitle="`${thing.number} · ${stretchText(thing.fromAt, thing.untilAt)}`"
        :state="words.TraceState[thing.state]" :acts="actionButtons(next.filter(one => one.act !== 'respond'))" :progress="progress" :sections="[]"
        @act="onAction" />
      <div class="tracing">
        <section class="card verdict" aria-label="升高情况">
          <p class="said"><StateTag v-bind="words.RiseExtent[thing.extent]" /> {{ report.rise.words }}</p>
          <p v-if="thing.conclusion"><b>结论：</b>{{ plainText(thing.conclusion) }}</p>
          <p v-for="note in report.notes" :key="note" class="hint">{{ note }}</p>
        </section>
        <div class="column">
          <section class="card stack" aria-label="来向">
            <TracingMap :selected="chosenSuspect?.enterpriseId" :report="report" :division="thing.division" :site-name="thing.siteName"
              @update:selected="one => { pickedId = one }" />
            <WindHours v-if="report.wind.length" :hours="report.wind" />
          </section>
          <section class="card">
            <h2>曲线对照<small v-if="chosenSuspect">{{ plainText(chosenSuspect.name) }}{{ chosenSuspect.outfall ? '' : '暂无可对照的排放数据' }}</small></h2>
            <TracingCurves :tracing="thing" :report="report" :suspect="chosenSuspect" />
          </section>
        </div>
        <div class="column">
          <section class="card stack">
            <h2>嫌疑源<small>得分仅用于确定核查顺序，不作为违法证据</small></h2>
            <ol v-if="report.suspects.length" class="stack">
              <SuspectCard v-for="(one, at) in report.suspects" :key="one.enterpriseId" :suspect="one" :rank="at + 1" :chosen="one === chosenSuspect"
                @choose="pickedId = one.enterpriseId">
                <template v-if="responses[one.enterpriseId] || (mayRespond && one === chosenSuspect)" #default>
                  <ResponseLine v-if="responses[one.enterpriseId]" :response="responses[one.enterpriseId]!" />
                  <el-button v-if="mayRespond && one === chosenSuspect && (responses[one.enterpriseId]?.calledOff ?? true)" type="primary" :loading="isSending"
                    @click="respond(one.enterpriseId)">
                    发起快速响应任务
                  </el-button>
                </template>
              </SuspectCard>
            </ol>
            <p v-else class="hint">
              来向上{{ report.kilometres }}公里内，无辖区内已登记的污染源。请留意{{ report.medium === 'air' ? '道路、工地和露天焚烧' : '面源、支流和未登记的排口' }}。
            </p>
            <p v-if="beyond" class="beyond">辖区以外还有嫌疑源，请报上级协调。</p>
            <template v-if="report.cleared.length">
              <h2>同期也升高，但不在来向上</h2>
              <ul class="stack">
                <SuspectCard v-for="one in report.cleared" :key="one.enterpriseId" :suspect="one" :chosen="one === chosenSuspect"
                  @choose="pickedId = one.enterpriseId" />
              </ul>
            </template>
          </section>
          <section class="card stack">
            <h2>附近的举报</h2>
            <p v-for="one in report.complaints" :key="one.id">
              <RouterLink :to="`/complaints/${one.id}`">{{ one.number }}</RouterLink> {{ one.kind }} · {{ shortText(one.at) }}
            </p>
            <p v-if="!report.complaints.length" class="hint">截至{{ shortText(thing.tracedAt) }}，站点和嫌疑源附近无同期举报。</p>
          </section>
          <section class="card stack"><h2>办理记录</h2><HistoryList :entries="historyOf(steps)" /></section>
        </div>
      </div>
      <RequestForm v-model:open="isConcludeOpen" :path="`/api/tracings/${id}/conclude`" title="办结" verb="办结" :extra-body="{ version }" @done="load.reload()"
        @stale="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.tracing { display: grid; grid-template-columns: minmax(0, 1fr) 460px; gap: var(--gap-4); align-items: start; }
.verdict { grid-column: 1 / -1; display: grid; gap: var(--gap-1); padding: var(--gap-3) var(--gap-4); overflow-wrap: anywhere; }
.said { font-size: 16px; }
.said .state-tag { margin-right: var(--gap-1); vertical-align: 2px; }
.column, .stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap-2); }
.column { gap: var(--gap-4); }
ol, ul { margin: 0; padding: 0; list-style: none; }
h2 small { margin-left: var(--gap-2); color: var(--ink-3); font-size: 12px; font-weight: 400; }
.beyond { padding: var(--gap-2) var(--gap-3); border-radius: var(--radius); background: #fdf6e3; color: var(--near-text); }
@media (max-width: 1100px) { .tracing { grid-template-columns: minmax(0, 1fr); } }
</style>
