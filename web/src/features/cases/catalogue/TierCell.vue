<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import { barOf, conditionOf, furtherText, kindsOf, newFine, newFurther, newPersons, shortRange, within, type Basis, type Further } from './cause'
import ConditionEdit from './ConditionEdit.vue'
import FineEdit from './FineEdit.vue'
import OrderChoice from './OrderChoice.vue'

/** One cell of the tier table: one tier's value in one row, read-only or editable. */
const props = defineProps<{
  at: number
  row: 'parties' | 'when' | 'duty' | 'penalty' | 'fine' | 'further' | 'persons'
  /** The kinds of penalty, when the row is for a further penalty. */
  kinds?: readonly string[]
  editing: boolean
  law: string
  read: Schemas['TierReading'] | undefined
  /** Whether the tier's fine range differs from the cited text. */
  differs: boolean
}>()
const basis = defineModel<Basis>({ required: true })
const tier = computed(() => basis.value.tiers[props.at]!)

// The first tier shows the articles of the basis, which the other tiers inherit unless they cite their own.
const article = computed(() => (props.row === 'duty' ? 'duty' : 'penalty'))
const holder = computed(() => (props.at === 0 && tier.value[article.value] === null ? basis.value : tier.value))
const citation = computed({ get: () => holder.value[article.value] ?? '', set: text => { holder.value[article.value] = text } })

const range = computed(() => tier.value.fine && shortRange(tier.value.fine))
const personsRange = computed(() => tier.value.persons && shortRange(tier.value.persons))
const rowPenalties = computed(() => tier.value.further.filter(one => kindsOf(one) === props.kinds?.join('或者')))
const showsDetails = ref(false)

function setFineOrder(order: Schemas['Ordered'] | undefined) { tier.value.fine = order ? { ...tier.value.fine ?? newFine(), order } : null }
function setPersonsOrder(order: Schemas['Ordered'] | undefined) { tier.value.persons = order ? { ...tier.value.persons ?? newPersons(), order } : null }
function setFurtherOrder(one: Further | undefined, order: Schemas['Ordered'] | undefined) {
  if (!order) tier.value.further = tier.value.further.filter(other => other !== one)
  else if (one) one.order = order
  else tier.value.further.push({ ...newFurther(props.kinds ?? []), order })
}
</script>

<template>
  <div v-if="editing" class="edit">
    <el-select v-if="row === 'parties'" v-model="tier.parties" size="small" multiple placeholder="不区分" aria-label="当事人" :options="optionsOf(words.PartyForm)" />
    <ConditionEdit v-else-if="row === 'when'" :model-value="tier" label="本档" />
    <el-input v-else-if="row === 'duty' || row === 'penalty'" v-model="citation" type="textarea" autosize resize="none" size="small" maxlength="300"
      :placeholder="at ? '与第一档相同时无需填写' : '法规名称和条、款、项'" :aria-label="row === 'duty' ? '违反的条款' : '处罚依据'" />
    <template v-else-if="row === 'fine'">
      <OrderChoice :order="tier.fine?.order" label="罚款" @choose="setFineOrder" />
      <FineEdit v-if="tier.fine" :model-value="tier.fine" label="罚款" />
      <strong v-if="tier.fine?.max && read?.fine">{{ plainText(read.fine) }}</strong>
      <span v-if="differs" class="fault">与所引条文不一致</span>
    </template>
    <template v-else-if="row === 'persons'">
      <OrderChoice :order="tier.persons?.order" label="对责任人罚款" @choose="setPersonsOrder" />
      <template v-if="tier.persons">
        <el-input v-model="tier.persons.who" type="textarea" autosize resize="none" size="small" maxlength="300" aria-label="责任人范围" />
        <FineEdit :model-value="tier.persons" label="对责任人罚款" />
        <template v-if="showsDetails || conditionOf(tier.persons) || tier.persons.penalty || tier.persons.further.length">
          <ConditionEdit :model-value="tier.persons" label="对责任人罚款" />
          <el-input v-model="tier.persons.penalty" size="small" maxlength="300" placeholder="条款，与本档相同时无需填写" aria-label="对责任人罚款的条款" />
          <slot name="persons" :persons="tier.persons" />
        </template>
        <button v-else type="button" class="as-link" @click="showsDetails = true">另有条件、条款或其他处罚</button>
      </template>
    </template>
    <template v-for="(one, place) in rowPenalties.length ? rowPenalties : [undefined]" v-else :key="place">
      <OrderChoice :order="one?.order" :label="kinds?.join('或者') ?? ''" @choose="order => setFurtherOrder(one, order)" />
      <template v-if="one && (showsDetails || furtherText(one))">
        <ConditionEdit :model-value="one" :label="kindsOf(one)" />
        <el-select v-model="one.by" size="small" clearable :value-on-clear="null" placeholder="由本局决定" :aria-label="`${kindsOf(one)}决定机关`"
          :options="optionsOf(words.ImposedBy)" />
        <el-checkbox v-if="one.by || one.instead" v-model="one.instead" size="small">与本局同一条件的责令择一</el-checkbox>
        <el-input v-model="one.article" size="small" maxlength="300" placeholder="条款，与本档相同时无需填写" :aria-label="`${kindsOf(one)}的条款`" />
      </template>
      <button v-else-if="one" type="button" class="as-link" @click="showsDetails = true">另有条件或须报批</button>
    </template>
  </div>
  <template v-else-if="row === 'parties'">{{ tier.parties.map(form => words.PartyForm[form].word).join('、') || '不区分' }}</template>
  <strong v-else-if="row === 'when'">{{ plainText(conditionOf(tier) || (basis.tiers.length > 1 ? '一般情形' : '不区分')) }}</strong>
  <span v-else-if="row === 'duty' || row === 'penalty'" class="cited">{{ plainText(within(read?.[row], law) || '未写') }}</span>
  <template v-else-if="row === 'fine'">
    <template v-if="tier.fine?.order === 'may'">可以处 </template>
    <span v-if="range" class="range unbroken"><b>{{ range.figures }}</b> {{ range.unit }}</span>
    <strong v-else>{{ tier.fine ? plainText(read?.fine || '未填写') : '不罚款' }}</strong>
  </template>
  <template v-else-if="row === 'persons'">
    <template v-if="tier.persons">
      <strong>{{ words.Ordered[tier.persons.order].word }} {{ personsRange ? `${personsRange.figures} ${personsRange.unit}` : plainText(read?.persons
        ?? '') }}</strong>
      <p class="hint">{{ plainText([conditionOf(tier.persons), tier.persons.who, ...tier.persons.further.map(kindsOf)].filter(Boolean).join('；')) }}</p>
    </template>
    <span v-else class="hint">无</span>
  </template>
  <template v-else>
    <p v-for="(one, place) in rowPenalties" :key="place">
      <strong>{{ words.Ordered[one.order].word }}</strong>{{ furtherText(one) && `，${plainText(furtherText(one))}` }}
    </p>
    <span v-if="!rowPenalties.length" class="hint">无</span>
  </template>
  <span v-if="row === 'fine' && barOf(tier.fine)" class="bar" :class="{ old: basis.until }" aria-hidden="true"><i :style="barOf(tier.fine)" /></span>
</template>

<style scoped>
.edit { display: flex; flex-direction: column; gap: var(--gap-1); }
.as-link { text-align: left; font-size: 12px; }
.cited { color: var(--accent); }
.range b { font-size: 17px; }
p.hint { font-size: 12px; }
.bar { position: relative; display: block; height: 6px; margin-top: var(--gap-1); width: 96px; border-radius: 3px; background: var(--line); }
.bar i { position: absolute; top: 0; height: 6px; border-radius: 3px; background: var(--accent); }
.bar.old i { background: var(--paused); }
</style>
