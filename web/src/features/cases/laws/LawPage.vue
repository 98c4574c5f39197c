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

const shown = computed(() => {
  const file = load.data.value
  const found = file?.laws.find(each => each.violation === violation.value)
  const one = file && violationOf(file, violation.value)
  return found && one?.law ? { ...found, one, law: one.law, sides: sidesOf(one.law.chosen, found.comparison, one.assessment) } : undefined
})
const newer = computed(() => shown.value?.sides.find(side => side.word === '新法')?.basis)
/** The law that applies, where the case rests on the other one. */
const right = computed(() => shown.value?.sides.find(side => side.applies && side.basis.key !== shown.value?.law.chosen.key))
const may = (name: string) => load.data.value?.next.some(next => next.act === name && !next.blocked)
const evidence = computed(() => new Map(load.data.value?.evidence.map(one => [one.evidence.id, one.evidence.name])))
const [choosing, weighing, reading, busy] = [ref(false), ref(false), ref(false), ref(false)]

const adjustments: Record<string, Schemas['AdjustmentKind']> = { 从重: 'heavier', 从轻: 'lighter', 减轻: 'mitigated' }

/** Chooses the other law, and weighs the same facts under it. */
async function change() {
  const [{ one: { assessment: was }, law, comparison }, { basis, fine }] = [shown.value!, right.value!]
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
    <p v-if="!shown" class="card">
      {{ violationOf(file, violation).law ? '这项违法行为终了以后法律没有变化，不必比较。' : '还没有选定法律依据，选定以后在这里比较新旧法。' }}
      <RouterLink :to="`/cases/${id}`">回到案件</RouterLink>
    </p>
    <article v-else class="laws">
      <header>
        <div>
          <h1>按本案情节，<em :class="shown.comparison.applies">{{ verdictOf(shown.comparison) }}</em></h1>
          <p class="hint"><RouterLink :to="`/cases/${id}`">{{ plainText(file.heading) }}</RouterLink> {{ file.case.number }}</p>
        </div>
        <dl>
          <div><dt>行为起止</dt><dd>{{ [...new Set([shown.one.actFrom, shown.one.actTo])].map(paperDate).join('至') }}</dd></div>
          <div v-if="newer?.validFrom"><dt>新法施行</dt><dd>{{ paperDate(newer.validFrom) }}</dd></div>
          <div><dt>发现</dt><dd>{{ paperDate(shown.one.foundOn) }}</dd></div>
        </dl>
      </header>
      <section class="card whole">
        <h2>
          两个罚款幅度 <small>{{ shown.comparison.said }}</small>
          <button type="button" class="as-link" @click="reading = true">看两条原文 ›</button>
        </h2>
        <RangeScale :sides="shown.sides" :counted="shown.law.counted" />
      </section>
      <section class="card steps">
        <h2>
          罚款逐行计算 <small>{{ plainText(shown.one.assessment?.tableTitle || '没有按裁量表计算') }} · 单位：元</small>
          <button v-if="may('assessFine')" type="button" class="as-link" @click="weighing = true">{{ shown.one.assessment ? '调整情节' : '裁量' }}</button>
        </h2>
        <BothFines v-if="shown.one.assessment" :sides="shown.sides" :weighed="shown.one.assessment" :evidence="evidence" />
        <p class="hint">{{ shown.one.assessment ? '情节或者数额一有改动，即重新比较。两边相等的，适用行为时的法律。' : '还没有裁量。裁量以后，按相同情节在两部法律下各算一次。' }}</p>
      </section>
      <section class="card">
        <h2>罚款以外的后果</h2>
        <ConsequenceTable :rows="shown.comparison.consequences" />
      </section>
      <section class="card wording">
        <h2>{{ shown.comparison.otherIsLighter ? '现在所选的依据不能使用' : '告知书和决定书这样写' }}</h2>
        <p v-if="shown.comparison.otherIsLighter">所选的是{{ shown.law.chosen.penaltyLaw }}。{{ shown.comparison.said }}</p>
        <p v-else class="paper">{{ plainText(shown.wording) }}</p>
        <footer v-if="may('chooseBasis')">
          <el-button v-if="right" type="primary" :loading="busy" @click="change">
            适用{{ right.word }}{{ right.fine ? `，罚款 ${shortYuan(right.fine)}` : '' }}
          </el-button>
          <el-button :type="shown.comparison.needsReason && !shown.law.oldLawReason ? 'primary' : undefined" @click="choosing = true">
            {{ shown.comparison.needsReason ? '写明理由' : '重新选定依据' }}
          </el-button>
          <small>{{ shown.comparison.needsReason ? '作出决定前须经法制审核' : `听证：${file.hearingThreshold}` }}</small>
        </footer>
      </section>
      <el-drawer v-model="reading" title="两条原文" size="min(720px, 96vw)" append-to-body>
        <div class="texts">
          <BasisWords v-for="{ basis } in shown.sides" :key="basis.key" :cite="basis.penaltyLaw" :day="basis.inForceOnActDay ? shown.one.actTo : undefined" />
        </div>
      </el-drawer>
    </article>
    <BasisDrawer v-if="choosing" v-model:open="choosing" :file="file" :violation="violation" @done="load.reload()" />
    <AssessDrawer v-if="weighing" v-model:open="weighing" :file="file" :violation="violation" @done="load.reload()" />
  </LoadState>
</template>

<style scoped>
.laws { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); grid-template-rows: auto auto auto 1fr; gap: var(--gap-3); }
header, .whole { grid-column: 1 / -1; } .steps { grid-row: span 2; } .steps .hint { margin-top: var(--gap-2); }
header { display: flex; flex-wrap: wrap; align-items: flex-end; justify-content: space-between; gap: var(--gap-3); }
h1 { font-size: 22px; } em { color: var(--accent); font-style: normal; } em.neither { color: var(--overdue-text); }
em.byAmount, em.byReview { color: var(--near-text); }
dl { display: flex; flex-wrap: wrap; gap: var(--gap-1) var(--gap-6); margin: 0; }
dt { color: var(--ink-2); font-size: 12px; } dd { margin: 0; font-weight: 600; }
.card { padding: var(--gap-3) var(--gap-4); }
h2 { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 var(--gap-2); margin-bottom: var(--gap-2); font-size: 15px; }
small { color: var(--ink-2); font-size: 12px; font-weight: 400; } h2 button { margin-left: auto; font-size: 13px; font-weight: 400; }
.wording { display: flex; flex-direction: column; border-color: var(--accent); }
.paper { font-family: FangSong, 'Noto Serif CJK SC', serif; font-size: 15px; line-height: 1.8; text-indent: 2em; }
footer { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); margin-top: var(--gap-3); }
footer .el-button { margin: 0; } footer small { margin-left: auto; }
.texts { display: flex; flex-direction: column; gap: var(--gap-3); }
@media (max-width: 900px) { .laws { display: flex; flex-direction: column; } }
</style>
