<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import { Problem } from '@/api/problem'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import { usePage } from '@/frame/usePage'
import FormField from '@/ui/FormField.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform, confirmAction, showProblem } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { historyOf } from '@/ui/history'
import HistoryList from '@/ui/HistoryList.vue'
import { plainText, shortText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import AssignmentList from './AssignmentList.vue'
import BasisForm from './BasisForm.vue'
import { fill, inOrder, newBasis, newTier, tierName, type Place, type Use, type Whole } from './cause'
import CauseActs from './CauseActs.vue'
import CauseWords from './CauseWords.vue'
import ChangeTable from './ChangeTable.vue'
import StatutePane from './StatutePane.vue'
import TierTable from './TierTable.vue'
import TrialDecision from './TrialDecision.vue'
import { useCause } from './useCause'

/** One cause beside its articles: for reading it, drafting its next version, or confirming that draft. */
const page = usePage(() => entry.value?.name || '新案由')
const code = page.param('code')
const router = useRouter()
const divisions = useDivisions()
const { load, entry, reading, shown, editing, saved, unsaved, problem, save, show } = useCause(code)

const draft = computed(() => load.data.value?.versions.find(one => one.state !== 'confirmed'))
const faults = ref<HTMLElement>()
const chosen = ref<Place>({ basis: -1, tier: 0 })
const basis = computed(() => entry.value?.bases[chosen.value.basis])
const tier = computed(() => basis.value?.tiers[chosen.value.tier])
watch([tier, entry], () => {
  const changed = reading.value?.changes.find(one => one.basis !== null && entry.value?.bases[one.basis])
  if (!tier.value && entry.value) chosen.value = { basis: basis.value ? chosen.value.basis : changed?.basis ?? inOrder(entry.value.bases)[0]?.at ?? 0, tier: 0 }
}, { flush: 'sync' })

const verdict = computed(() => {
  const results = reading.value?.checks.map(one => one.result) ?? []
  if (results.includes('differs')) return { word: '存在与原文不一致之处', tone: 'bad' } as const
  return results.length && !results.includes('notLoaded')
    ? { word: '各条款和金额均与原文一致', tone: 'good' } as const
    : { word: '部分原文未导入，未核对', tone: 'near' } as const
})

async function createDraft(from: number | null = null) {
  await perform(() => call('POST', '/api/cause-drafts', { code, from }))
  await show()
}

async function addWords(added: string[]) {
  if (!draft.value) await createDraft()
  if (editing.value && entry.value) entry.value.words = [...new Set([...entry.value.words, ...added])]
}

function addTier() {
  if (basis.value) chosen.value = { basis: chosen.value.basis, tier: basis.value.tiers.push(newTier()) - 1 }
}

function addBasis() {
  const added = newBasis(divisions.home?.division ?? null, basis.value?.title ?? null)
  if (entry.value) chosen.value = { basis: entry.value.bases.push(added) - 1, tier: 0 }
}

async function removeTier() {
  if (await confirmAction(`从草案中删除${tierName(chosen.value.tier)}？`, '删除')) basis.value?.tiers.splice(chosen.value.tier, 1)
}

async function removeBasis() {
  if (await confirmAction('仅在填写有误时删除依据。如法规已废止或修改，请填写最后适用日，此前的行为仍适用该依据。', '删除')) entry.value?.bases.splice(chosen.value.basis, 1)
}

async function applySelection(kind: Use, selected: string, cited: string) {
  const [targetBasis, targetTier] = [basis.value, kind === 'newTier' ? newTier() : tier.value]
  if (!targetBasis || !targetTier) return
  if (kind === 'duty' || kind === 'penalty') {
    (chosen.value.tier === 0 && targetTier[kind] === null ? targetBasis : targetTier)[kind] = cited
    return
  }
  const parsedSelection = await perform(() => get('/api/cause-drafts/selection', { words: selected.slice(0, 300) }))
  if (!parsedSelection) return
  // Text selected outside the paragraph that the tier cites gets its own citation.
  const tierCitation = targetTier.penalty || targetBasis.penalty
  const ownCitation = tierCitation && !tierCitation.startsWith(cited) ? cited : null
  if (kind === 'further') for (const one of parsedSelection.further) one.article = ownCitation
  if (!fill(targetTier, kind, parsedSelection as Whole<typeof parsedSelection>)) {
    const what = kind === 'further' ? '含有没收、吊销、责令停业等的文字' : '一个罚款幅度，例如“处二万元以上十万元以下的罚款”'
    showProblem(new Problem(422, 'selection-unread', `请只选中${what}；如无法识别，请直接填写`))
    return
  }
  if (!targetBasis.penalty) targetBasis.penalty = cited
  if (kind === 'persons' && targetTier.persons) targetTier.persons.penalty = ownCitation
  if (kind === 'newTier') targetTier.penalty = ownCitation
  if (kind === 'newTier') chosen.value = { basis: chosen.value.basis, tier: targetBasis.tiers.push(targetTier) - 1 }
}

async function saveForAction() {
  await save()
  return unsaved.value ? undefined : saved.value.version
}

async function onActionDone(key: string) {
  // A new cause no longer exists once its only draft is withdrawn.
  if (key === 'withdraw' && !load.data.value?.shipped && shown.value?.number === 1) {
    await router.push('/causes')
    await page.close()
  }
  else await show()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <article v-if="entry && reading" class="cause">
        <header class="band">
          <div class="name">
            <h1>
              {{ plainText(entry.name || '新案由') }}
              <StateTag v-if="shown" :word="`本局第 ${shown.number} 版 · ${words.CauseDraftState[shown.state].word}`"
                :tone="words.CauseDraftState[shown.state].tone" />
              <StateTag v-else-if="data.shown === 0" word="内置版本" />
            </h1>
            <p class="hint" role="status">
              {{ code }} · {{ data.choices.elements[entry.element] }} · {{ data.enacting ? '已确认，正在启用' : `现行版本：${data.edition}` }}
              <template v-if="editing"> · {{ unsaved ? '尚未保存' : `草稿 ${shortText(saved.at)} 已存` }}</template>
              <template v-else-if="entry.hint"> · {{ plainText(entry.hint) }}</template>
              <button v-if="reading.faults.length" type="button" class="as-link lacks" @click="faults?.scrollIntoView({ block: 'center' })">
                还有 {{ reading.faults.length }} 处待补全 ›
              </button>
            </p>
          </div>
          <el-select v-if="data.versions.length" :model-value="data.shown ?? -1" class="versions no-print" aria-label="选择版本"
            @update:model-value="(number: number) => show(number < 0 ? undefined : number)">
            <el-option v-if="data.shown === null || !draft" :value="-1" label="在用的版本" />
            <el-option v-if="data.shipped" :value="0" label="内置版本" />
            <el-option v-for="one in data.versions" :key="one.id" :value="one.number" :label="`本局第 ${one.number} 版${one === draft ? '草案' : ''}`" />
          </el-select>
          <TrialDecision :code="code" :number="data.shown" :place="chosen" :save="save" />
          <CauseActs v-if="draft && shown === draft" :draft="draft" :next="data.next" :reading="reading" :settled="saveForAction" @done="onActionDone" />
          <template v-else-if="data.keeps && !draft && !data.enacting">
            <el-button v-if="data.shown === null" type="primary" @click="createDraft()">修改</el-button>
            <el-button v-else @click="createDraft(data.shown)">起草恢复到该版本</el-button>
          </template>
          <p v-if="data.refused" class="hint whole">{{ data.refused }}</p>
          <p v-if="problem" class="whole fault" role="alert">
            未保存：{{ problem.detail || problem.title }}
            <button v-if="problem.status === 409 || problem.status === 422" type="button" class="as-link" @click="show()">放弃本次改动，重新载入</button>
            <button v-else type="button" class="as-link" @click="save()">重试</button>
          </p>
        </header>
        <div class="body">
          <StatutePane v-if="basis" :basis="basis" :chosen="chosen" :reading="reading" :editing="editing" @use="applySelection" />
          <div class="parts in-column">
            <section v-if="data.released.length" class="card near">
              <h2>系统更新已更正内置版本，本局版本未同步变更</h2>
              <p class="hint">请对照以下更正内容，恢复到内置版本或修改本局版本；如认为无需修改，原样送确认后不再提示。</p>
              <ChangeTable :changes="data.released" before="原内置版本" after="现内置版本" />
            </section>
            <section v-if="shown && !editing" class="card">
              <h2>本版修改内容 <span class="hint">{{ plainText(`${shown.draftedByName}：${shown.reason || '起草中'}`) }}</span></h2>
              <ChangeTable :changes="reading.changes" before="原来" after="该版本" />
            </section>
            <section v-if="editing" class="card names">
              <FormField v-slot="{ id }" field="name" label="案由名称" required><el-input :id="id" v-model="entry.name" maxlength="60" /></FormField>
              <FormField v-slot="{ id }" field="element" label="类别">
                <el-select :id="id" v-model="entry.element" :options="optionsOf(data.choices.elements)" />
              </FormField>
              <FormField v-slot="{ id }" field="hint" label="与相近案由的区别"><el-input :id="id" v-model="entry.hint" maxlength="100" /></FormField>
            </section>
            <AssignmentList v-if="reading.bases.some(one => one.needsAssignment)" v-model="entry.assignments" :editing="editing" />
            <section class="card tiers">
              <header>
                <h2>处罚档次 <StateTag v-bind="verdict" /></h2>
                <template v-if="editing">
                  <button v-if="basis && basis.tiers.length > 1" type="button" class="as-link" @click="removeTier">删除{{ tierName(chosen.tier) }}</button>
                  <button type="button" class="as-link" @click="addTier">＋ 加一档</button>
                  <button type="button" class="as-link" @click="addBasis">＋ 加一条依据</button>
                </template>
              </header>
              <TierTable v-model="entry" v-model:chosen="chosen" :reading="reading" :editing="editing" :penalties="data.choices.penalties"
                :marks-changes="Boolean(shown)" />
            </section>
            <section v-if="basis" class="card">
              <header>
                <h2>该依据 <span class="hint">{{ plainText(reading.bases[chosen.basis]?.law ?? '') }}，各档相同</span></h2>
                <button v-if="editing && entry.bases.length > 1" type="button" class="as-link" @click="removeBasis">删除该依据</button>
              </header>
              <BasisForm :model-value="basis" :editing="editing" :regimes="data.choices.regimes" :area="reading.bases[chosen.basis]?.area"
                :tier="chosen.tier" />
              <p v-if="reading.bases[chosen.basis]?.before" class="hint">此前处罚同一行为的条款：{{ reading.bases[chosen.basis]?.before }}</p>
            </section>
            <section v-if="reading.faults.length" ref="faults" class="card near" aria-label="送确认之前">
              <h2>送确认前待完成事项</h2>
              <p v-for="(fault, at) in reading.faults" :key="at">
                {{ plainText(fault.says) }}
                <button v-if="fault.basis !== null && (fault.basis !== chosen.basis || (fault.tier ?? chosen.tier) !== chosen.tier)" type="button"
                  class="as-link" @click="chosen = { basis: fault.basis, tier: fault.tier ?? 0 }">去修改</button>
              </p>
            </section>
            <section class="card">
              <header>
                <h2>构成要件 <span class="hint">当事人、行为、时间和程度之外</span></h2>
                <button v-if="editing" type="button" class="as-link" @click="entry.proves.push({ id: '', name: '', how: '', shownBy: [] })">＋ 加一项</button>
              </header>
              <div v-for="(one, at) in entry.proves" :key="at" class="prove">
                <template v-if="editing">
                  <el-input v-model="one.name" size="small" maxlength="100" placeholder="待证事实" aria-label="待证事实" />
                  <el-input v-model="one.how" size="small" maxlength="300" placeholder="常用证据" aria-label="常用证据" />
                  <button type="button" class="as-link" @click="entry.proves.splice(at, 1)">删除</button>
                </template>
                <template v-else><strong>{{ plainText(one.name) }}</strong><span>{{ plainText(one.how) }}</span></template>
              </div>
              <p v-if="!entry.proves.length" class="hint">无其他要件。</p>
            </section>
            <div class="pair">
              <section class="card">
                <h2>常用名称 <span class="hint">立案时的检索词</span></h2>
                <CauseWords v-model="entry" :editing="editing" :keeps="data.keeps" :open="editing || (data.keeps && !draft && data.shown === null)"
                  @add="addWords" />
              </section>
              <section class="card">
                <h2>两人确认后启用 <span class="hint">起草人不能确认自己的草案</span></h2>
                <HistoryList v-if="data.steps.length" :entries="historyOf(data.steps)" />
                <p v-else class="hint">本局未作修改。内置版本由清鉴项目按条文整理，未经律师逐条审定，首次据以处罚前请对照原文。</p>
              </section>
            </div>
          </div>
        </div>
      </article>
    </template>
  </LoadState>
</template>

<style scoped>
.band {
  position: sticky; top: 0; z-index: 20; display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1) var(--gap-2);
  margin: calc(-1 * var(--gap-4)) calc(-1 * var(--gap-4)) var(--gap-3); padding: var(--gap-2) var(--gap-4); border-bottom: 1px solid var(--line);
  background: var(--surface);
}
.name { flex: 1; min-width: 240px; }
h1, h2 { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); overflow-wrap: anywhere; }
h2 { margin-bottom: var(--gap-2); }
h2 .hint { font-weight: 400; }
.versions { width: 168px; }
.whole { width: 100%; }
.lacks { margin-left: var(--gap-2); }
.body { display: grid; grid-template-columns: minmax(300px, 31%) minmax(0, 1fr); gap: var(--gap-3); align-items: start; }
.parts .card { padding: var(--gap-3) var(--gap-4); }
.parts .tiers { padding: var(--gap-3) 0 0; }
.tiers > header { padding: 0 var(--gap-4); }
.card > header { display: flex; align-items: baseline; gap: var(--gap-3); }
.card > header h2 { flex: 1; }
.near { border-color: #e6cf94; background: #fffaeb; }
.names { display: grid; grid-template-columns: 3fr 1fr 2fr; gap: var(--gap-3); }
.prove { display: grid; grid-template-columns: 2fr 3fr auto; gap: var(--gap-2); margin-top: var(--gap-1); font-size: var(--text-table); }
.pair { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-3); align-items: start; }
@media (max-width: 1100px) { .body, .pair { grid-template-columns: minmax(0, 1fr); } }
@media print { .band { position: static; } }
</style>
