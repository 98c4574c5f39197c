<script setup lang="ts">
import { computed, onBeforeUnmount, ref, useId, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useLoad } from '@/ui/useLoad'
import { partyWords } from '../ordinary/party'
import CitedWords from './CitedWords.vue'
import TierCards from './TierCards.vue'
import TypedBasisFields from './TypedBasisFields.vue'
import { articleOf, fits, plainTier, shortCite, TYPED, type CauseOffer, type Picked, type TierOffer } from './pick'

/** The shared cause picker: causes suggested by the facts, a search by officers' own words, and the article beside them. */
const { id = undefined, facts = '', actDay, element = '', suggested = [], exceedance = null, withTiers = false, form = null, only = undefined } = defineProps<{
  /** The id of the search box. */
  id?: string
  facts?: string
  /** Last day of the act. */
  actDay: string
  element?: string
  /** Codes of causes to offer in addition to those that the facts suggest. */
  suggested?: readonly string[]
  /** The causes of an exceedance. They stand first, and only the file decides between them. */
  exceedance?: Schemas['ExceedanceCauses'] | null
  /** The tier is chosen here too. */
  withTiers?: boolean
  form?: Schemas['PartyForm'] | null
  /** For a decision on the spot: the keys of the tiers that allow one. */
  only?: readonly string[]
}>()
const picked = defineModel<Picked>({ required: true })
const emit = defineEmits<{ tier: [tier: TierOffer | undefined] }>()
const updatePicked = (part: Partial<Picked>) => { picked.value = { ...picked.value, ...part } }

const FIRST = 3
const name = useId()
const words = ref('')
const showsAll = ref(false)
const load = useLoad(async () => {
  const asked = words.value.trim()
  const keep = [picked.value.code, ...asked ? [] : [...exceedance?.codes ?? [], ...suggested]].filter(Boolean)
  return { asked, ...await call('POST', '/api/cause-search', { actDay, words: asked, facts, element, keep }) }
}, false)

let searchTimer: ReturnType<typeof setTimeout> | undefined
let missTimer: ReturnType<typeof setTimeout> | undefined
watch([words, () => facts, () => actDay], (_, before) => {
  clearTimeout(searchTimer)
  clearTimeout(missTimer)
  searchTimer = setTimeout(() => void load.reload(), before.length ? 300 : 0)
}, { immediate: true })
onBeforeUnmount(() => { clearTimeout(searchTimer); clearTimeout(missTimer) })

const offers = computed(() => {
  const { asked = '', found = [], kept = [] } = load.data.value ?? {}
  const list = asked ? [...found, ...kept] : [...found.slice(0, 3), ...kept, ...found.slice(3)]
  const leading = (exceedance?.codes ?? []).flatMap(code => list.filter(one => one.code === code))
  return asked ? list : [...new Set([...leading, ...list])]
})
const shownOffers = computed(() => offers.value.filter((one, at) => showsAll.value || at < FIRST || one.code === picked.value.code))
const offer = computed(() => offers.value.find(one => one.code === picked.value.code))
const row = computed(() => offer.value?.rows.find((one, _, rows) => one.key === picked.value.row || rows.length === 1))
const tier = computed(() => row.value?.tiers.find(one => one.key === picked.value.tier))
/** The tier whose words are highlighted: the chosen tier or, before a choice, the only tier. */
const litTier = computed(() => tier.value ?? (row.value?.tiers.length === 1 ? row.value.tiers[0] : undefined))

const whyBarred = (one: TierOffer) => (only && !only.includes(one.key) ? '不能当场处罚' : fits(one, form) ? undefined : `${partyWords[form!].word}不适用`)
const isBarred = (one: CauseOffer) => !!only && !one.rows.some(each => each.tiers.some(({ key }) => only.includes(key)))
const rowOf = (one: CauseOffer) => (one === offer.value ? row.value : undefined) ?? one.rows.find(each => each.key === one.key)!
const itemOf = (key: string) => key.split('/')[2]
function describeOffer(one: CauseOffer) {
  const { key, name: item, penalty } = rowOf(one)
  return [itemOf(key) ? item : one.hint, articleOf(penalty), isBarred(one) && '不能当场处罚'].filter(Boolean).join(' · ')
}

/** When a cause has several items, none is preselected unless the search matched it. */
function choose(one: CauseOffer, offered = false) {
  const isRowKnown = load.data.value?.found.includes(one) || !itemOf(one.key) || one.rows.length === 1
  updatePicked({ code: one.code, row: isRowKnown ? one.key : '', tier: '', offered })
}

watch(load.data, answer => {
  if (!answer) return
  showsAll.value = false
  const { code, row: key, offered } = picked.value
  if (!answer.asked && (!code || offered)) {
    const sureOffer = offers.value.find(one => (exceedance ? one.code === exceedance.decided : one.sure) && !isBarred(one))
    if (!sureOffer) updatePicked({ code: '', row: '', tier: '', offered: false })
    else if (sureOffer.code !== code || sureOffer.key !== key) choose(sureOffer, true)
  }
  // A different last day of the act may mean that a different law applies.
  else if (key && !offer.value?.rows.some(one => one.key === key)) updatePicked({ row: offer.value?.rows.find(one => itemOf(one.key) === itemOf(key))?.key
    ?? '' })
  // A search without results is recorded only if its words stay in the box, so half-typed words are skipped. A failure to record does not affect the search.
  if (answer.asked && answer.found.length === 0)
    missTimer = setTimeout(() => void call('POST', '/api/cause-search/missed', { words: answer.asked }).catch(() => undefined), 2500)
})
watch([row, () => form, () => picked.value.tier], () => {
  if (!withTiers || !load.data.value || (tier.value && !whyBarred(tier.value))) return
  // The article on permits has a tier for noise, which an exceedance of waste water or gas is not.
  const key = plainTier(row.value?.tiers.filter(one => !whyBarred(one) && !(exceedance && one.key.endsWith('#noise'))) ?? [])?.key ?? ''
  if (key !== picked.value.tier) updatePicked({ tier: key })
})
watch(tier, now => emit('tier', now))
</script>

<template>
  <div class="picker">
    <div class="list">
      <el-input :id="id" v-model="words" clearable maxlength="100" placeholder="查找，如：偷排、收废机油、1178条" aria-label="查找案由" @keydown.enter.prevent>
        <template v-if="load.data.value?.asked" #suffix>找到 {{ load.data.value.found.length }} 个</template>
      </el-input>
      <p v-if="load.problem.value" class="near" role="alert">
        {{ load.problem.value.title }} <button type="button" class="as-link" @click="load.reload()">重试</button>
      </p>
      <p v-else-if="load.data.value?.found.length === 0" class="hint" role="status">
        {{ load.data.value.asked ? '未找到，请更换关键词，或输入条号。' : '填写案情后，在此列出可能的案由；也可直接查找。' }}
      </p>
      <p v-if="exceedance && (!picked.code || picked.code === exceedance.decided)" class="hint">{{ exceedance.reason }}</p>
      <div role="radiogroup" aria-label="案由">
        <label v-for="one in shownOffers" :key="one.code" class="offer" :class="{ on: one.code === picked.code, shut: isBarred(one) }">
          <input type="radio" :name="name" :checked="one.code === picked.code" :disabled="isBarred(one)" @change="choose(one)">
          <span>
            <b>{{ one.name }}</b>
            <small>{{ describeOffer(one) }}</small>
            <small v-if="rowOf(one).authority" class="near">处罚权：{{ rowOf(one).authority }}</small>
          </span>
        </label>
        <button v-if="shownOffers.length < offers.length" type="button" class="as-link more"
          @click="showsAll = true">还有 {{ offers.length - shownOffers.length }} 个</button>
        <label class="offer" :class="{ on: picked.code === TYPED }">
          <input type="radio" :name="name" :checked="picked.code === TYPED" @change="updatePicked({ code: TYPED, row: '', tier: '', offered: false })">
          <span><b>均不适用，自填依据</b></span>
        </label>
      </div>
    </div>
    <template v-if="picked.code === TYPED">
      <slot name="typed"><TypedBasisFields :model-value="picked.typed" @update:model-value="updatePicked({ typed: $event })" /></slot>
    </template>
    <div v-else-if="offer" class="article">
      <el-select v-if="offer.rows.length > 1" :model-value="row?.key" filterable placeholder="请选择具体情形" aria-label="具体情形"
        @update:model-value="updatePicked({ row: $event, tier: '', offered: false })">
        <el-option v-for="one in offer.rows" :key="one.key" :value="one.key" :label="`${one.name}（${shortCite(one.penalty)}）`" />
      </el-select>
      <CitedWords v-if="row" :penalty="litTier?.penalty ?? row.penalty" :duty="(litTier ?? row.tiers[0])?.duty" :day="actDay" :lit="litTier?.lit"
        :marked="litTier?.marked">
        <p v-if="row.note" class="hint">{{ row.note }}</p>
        <p v-if="picked.offered" class="hint">{{ offer.code === exceedance?.decided ? '按超标判定' : '按案情' }}预选，请对照条文核对。</p>
      </CitedWords>
    </div>
    <p v-else class="blank" :class="{ near: picked.code && load.data.value }">
      {{ picked.code && load.data.value ? '原来的案由在行为终了日不适用，请重新选择。' : '选中案由后，在此显示相应条文。' }}
    </p>
    <div v-if="withTiers && row" class="whole">
      <TierCards :model-value="picked.tier" :tiers="row.tiers" :barred="whyBarred" @update:model-value="updatePicked({ tier: $event, offered: false })" />
      <p class="beside">
        <template v-if="tier?.further.length">该档另有：<b>{{ tier.further.join('；') }}</b>。</template>
        <template v-if="row.detention && !only">符合{{ shortCite(row.detention) }}的，<b>移送公安机关拘留</b>。</template>
        <template v-if="!only">{{ tier ? '调查中可改档。' : '如暂时无法确定档次，可在调查中选定。' }}</template>
      </p>
    </div>
  </div>
</template>

<style scoped>
.picker { display: flex; flex-wrap: wrap; gap: var(--gap-3); }
.picker > * { flex: 3 1 340px; min-width: 0; } .picker > .list { flex: 2 1 250px; } .picker > .whole { flex-basis: 100%; }
.list, .article { display: flex; flex-direction: column; gap: 6px; } .article > section { flex: 1; }
.offer { display: flex; align-items: baseline; gap: var(--gap-2); padding: 5px var(--gap-2); border-radius: var(--radius); cursor: pointer; }
.offer input { flex: none; margin: 0; accent-color: var(--accent); } .offer:hover { background: var(--page); }
.offer b { font-weight: 400; } .offer small { display: block; color: var(--ink-2); font-size: 12px; line-height: 1.45; }
.offer.on { background: var(--accent-soft); } .on b { color: var(--accent); font-weight: 600; } .shut { color: var(--ink-3); cursor: default; }
.more { margin-left: 29px; font-size: 13px; }
.blank { padding: var(--gap-3); border: 1px dashed var(--el-border-color); border-radius: var(--radius); color: var(--ink-2); }
.near, .offer .near { color: var(--near-text); }
.beside { margin-top: 6px; color: var(--ink-2); font-size: 13px; } .beside b { color: var(--ink); } .hint { font-size: 12px; }
</style>
