<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLiveFor } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { paperDate, plainText } from '@/ui/format'
import AssessDrawer from '../discretion/AssessDrawer.vue'
import BasisDrawer from '../ordinary/BasisDrawer.vue'
import BasisWords from '../ordinary/BasisWords.vue'
import { violationOf } from '../ordinary/violations'
import BothFines from './BothFines.vue'
import ConsequenceTable from './ConsequenceTable.vue'
import { shortYuan, sidesOf, verdictOf } from './laws'
import RangeScale from './RangeScale.vue'

/** 法律适用和裁量: the old and the new law for one violation, weighed by the same facts. */
const page = usePage(() => '法律适用和裁量')
const id = page.param('id')
const violation = computed(() => Number(page.route.query.violation ?? 1))
const load = useLoad(() => get(`/api/cases/${id}`))
useLiveFor(load, 'cases', () => void load.reload())

const compareView = computed(() => {
  const file = load.data.value
  const found = file?.laws.find(each => each.violation === violation.value)
  const one = file && violationOf(file, violation.value)
  return found && one?.law ? { ...found, one, law: one.law, sides: sidesOf(one.law.chosen, found.comparison, one.assessment) } : undefined
})
const newLawBasis = computed(() => compareView.value?.sides.find(side => side.word === '新法')?.basis)
/** The law that applies, set only when the case is currently based on the other law. */
const correctSide = computed(() => compareView.value?.sides.find(side => side.applies && side.basis.key !== compareView.value?.law.chosen.key))
const may = (name: string) => load.data.value?.next.some(next => next.act === name && !next.blocked)
const evidence = computed(() => new Map(load.data.value?.evidence.map(one => [one.evidence.id, one.evidence.name])))
const [isBasisOpen, isAssessOpen, isTextOpen, busy] = [ref(false), ref(false), ref(false), ref(false)]

const adjustments: Record<string, Schemas['AdjustmentKind']> = { 从重: 'heavier', 从轻: 'lighter', 减轻: 'mitigated' }

/** Switches to the other law, and assesses the fine under it with the same facts. */
async function switchLaw() {
  const [{ one: { assessment: was }, law, comparison }, { basis, fine }] = [compareView.value!, correctSide.value!]
  busy.value = true
  await perform(async () => {
    const { version } = await call('POST', `/api/cases/${id}/basis`, {
      key: basis.key, reason: comparison.said, compared: law.chosen.key, counted: law.counted, condition: law.condition,
      found: [...law.found, ...law.chosen.tier?.if ? [law.chosen.tier.if] : []], violation: violation.value, version: load.data.value!.case.version,
    })
    if (was && fine)
      await call('POST', `/api/cases/${id}/assess`, {
        tableId: was.tableId || null, choices: was.choices.map(({ factorId, optionId, evidenceIds }) => ({ factorId, optionId, evidenceIds })),
        adjustment: adjustments[was.adjustment] ?? 'none', adjustmentPercent: was.adjustmentPercent ?? 0, confirmed: fine, reason: was.reason,
        deviation: was.deviation, outlierReason: was.outlierReason, violation: violation.value, version,
      })
  }, '已改选依据')
  await load.reload()
  busy.value = false
}
</script>

<template>
  <LoadState v-slot="{ data: file }" :load="load">
    <p v-if="!compareView" class="card">
      {{ violationOf(file, violation).law ? '该违法行为终了后法律未发生变化，无需比较。' : '尚未选定法律依据，选定后在此比较新旧法。' }}
      <RouterLink :to="`/cases/${id}`">回到案件</RouterLink>
    </p>
    <article v-else class="laws">
      <header>
        <div>
          <h1>按本案情节，<em :class="compareView.comparison.applies">{{ verdictOf(compareView.comparison) }}</em></h1>
          <p class="hint"><RouterLink :to="`/cases/${id}`">{{ plainText(file.heading) }}</RouterLink> {{ file.case.number }}</p>
        </div>
        <dl>
          <div><dt>行为起止</dt><dd>{{ [...new Set([compareView.one.actFrom, compareView.one.actTo])].map(paperDate).join('至') }}</dd></div>
          <div v-if="newLawBasis?.validFrom"><dt>新法施行</dt><dd>{{ paperDate(newLawBasis.validFrom) }}</dd></div>
          <div><dt>发现</dt><dd>{{ paperDate(compareView.one.foundOn) }}</dd></div>
        </dl>
      </header>
      <section class="card whole">
        <h2>
          两个罚款幅度 <small>{{ compareView.comparison.said }}</small>
          <button type="button" class="as-link" @click="isTextOpen = true">查看条文原文 ›</button>
        </h2>
        <RangeScale :sides="compareView.sides" :counted="compareView.law.counted" />
      </section>
      <section class="card steps">
        <h2>
          罚款逐行计算 <small>{{ plainText(compareView.one.assessment?.tableTitle || '未按裁量表计算') }} · 单位：元</small>
          <button v-if="may('assessFine')" type="button" class="as-link" @click="isAssessOpen = true">{{ compareView.one.assessment ? '调整情节' : '裁量' }}</button>
        </h2>
        <BothFines v-if="compareView.one.assessment" :sides="compareView.sides" :weighed="compareView.one.assessment" :evidence="evidence" />
        <p class="hint gap-above">{{ compareView.one.assessment ? '情节或数额变动后自动重新比较。如两者相等，适用行为时的法律。' : '尚未裁量。裁量后，按相同情节依两部法律分别计算。' }}</p>
      </section>
      <section class="card">
        <h2>罚款以外的后果</h2>
        <ConsequenceTable :rows="compareView.comparison.consequences" />
      </section>
      <section class="card wording">
        <h2>{{ compareView.comparison.otherIsLighter ? '当前所选依据不可用' : '告知书和决定书中的表述' }}</h2>
        <p v-if="compareView.comparison.otherIsLighter">所选的是{{ compareView.law.chosen.penaltyLaw }}。{{ compareView.comparison.said }}</p>
        <p v-else class="paper">{{ plainText(compareView.wording) }}</p>
        <footer v-if="may('chooseBasis')" class="in-row gap-above">
          <el-button v-if="correctSide" type="primary" :loading="busy" @click="switchLaw">
            适用{{ correctSide.word }}{{ correctSide.fine ? `，罚款 ${shortYuan(correctSide.fine)}` : '' }}
          </el-button>
          <el-button :type="compareView.comparison.needsReason && !compareView.law.oldLawReason ? 'primary' : undefined" @click="isBasisOpen = true">
            {{ compareView.comparison.needsReason ? '填写理由' : '重新选定依据' }}
          </el-button>
          <small class="at-end">{{ compareView.comparison.needsReason ? '作出决定前须经法制审核' : `听证：${file.hearingThreshold}` }}</small>
        </footer>
      </section>
      <el-drawer v-model="isTextOpen" title="两条原文" size="min(720px, 96vw)" append-to-body>
        <div class="in-column">
          <BasisWords v-for="{ basis } in compareView.sides" :key="basis.key" :cite="basis.penaltyLaw"
            :day="basis.inForceOnActDay ? compareView.one.actTo : undefined" />
        </div>
      </el-drawer>
    </article>
    <BasisDrawer v-if="isBasisOpen" v-model:open="isBasisOpen" :file="file" :violation="violation" @done="load.reload()" />
    <AssessDrawer v-if="isAssessOpen" v-model:open="isAssessOpen" :file="file" :violation="violation" @done="load.reload()" />
  </LoadState>
</template>

<style scoped>
.laws { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); grid-template-rows: auto auto auto 1fr; gap: var(--gap-3); }
header, .whole { grid-column: 1 / -1; } .steps { grid-row: span 2; }
header { display: flex; flex-wrap: wrap; align-items: flex-end; justify-content: space-between; gap: var(--gap-3); }
em { color: var(--accent); font-style: normal; } em.neither { color: var(--overdue-text); }
em.byAmount, em.byReview { color: var(--near-text); }
dl { display: flex; flex-wrap: wrap; gap: var(--gap-1) var(--gap-6); }
dt { font-size: 12px; } dd { font-weight: 600; }
.card { padding: var(--gap-3) var(--gap-4); }
h2 { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 var(--gap-2); margin-bottom: var(--gap-2); }
small { color: var(--ink-2); font-size: 12px; font-weight: 400; } h2 button { margin-left: auto; font-size: 13px; font-weight: 400; }
.wording { display: flex; flex-direction: column; border-color: var(--accent); }
.paper { font-family: FangSong, 'Noto Serif CJK SC', serif; font-size: 15px; line-height: 1.8; text-indent: 2em; }
@media (max-width: 900px) { .laws { display: flex; flex-direction: column; } }
</style>
