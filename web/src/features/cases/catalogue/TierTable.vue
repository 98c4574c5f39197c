<script setup lang="ts">
import { computed, ref } from 'vue'
import StateTag from '@/ui/StateTag.vue'
import { dayName, plainText, today } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import { checkedText, conditionOf, inOrder, kindsOf, newFurther, tierName, within, type Entry, type Place, type Reading } from './cause'
import TierCell from './TierCell.vue'

/** A column for each tier, the old law last. In a draft, the chosen column is edited in place. */
const props = defineProps<{ reading: Reading, editing: boolean, penalties: readonly string[], marksChanges: boolean }>()
const entry = defineModel<Entry>({ required: true })
const chosen = defineModel<Place>('chosen', { required: true })

const mostColumns = 7
const allTiers = computed(() => inOrder(entry.value.bases).flatMap(({ basis, at }) => basis.tiers.map((tier, step) => ({ basis, tier, at, step }))))
// A cause with too many columns shows one item at a time, with its tiers under every law.
const items = computed(() => allTiers.value.length <= mostColumns
  ? []
  : inOrder(entry.value.bases).filter((one, place, list) => list.findIndex(other => other.basis.item === one.basis.item) === place))
const item = computed(() => items.value.find(one => one.basis.item === entry.value.bases[chosen.value.basis]?.item))
const columns = computed(() => allTiers.value.filter(one => !item.value || one.basis.item === item.value.basis.item).map(one => {
  const isInColumn = (finding: { basis: number | null, tier: number | null }) => finding.basis === one.at && (finding.tier ?? one.step) === one.step
  const checks = props.reading.checks.filter(isInColumn)
  return {
    ...one, law: props.reading.bases[one.at]?.law ?? '新依据', read: props.reading.bases[one.at]?.tiers[one.step],
    chosen: one.at === chosen.value.basis && one.step === chosen.value.tier, changes: props.reading.changes.filter(isInColumn),
    differs: checks.filter(check => check.result === 'differs'), checked: checkedText(checks),
  }
}))

const furtherKinds = computed(() => [...new Map(columns.value.flatMap(one => one.tier.further).map(one => [kindsOf(one), one.kinds])).entries()])
const rows = computed(() => [
  ...([['parties', '当事人'], ['when', '适用条件'], ['duty', '违反的条款'], ['penalty', '处罚依据'], ['fine', '罚款']] as const)
    .map(([row, label]) => ({ row, label, kinds: undefined })),
  ...furtherKinds.value.map(([label, kinds]) => ({ row: 'further' as const, label, kinds })),
  { row: 'persons' as const, label: '对责任人罚款', kinds: undefined },
])

const kindsToAdd = ref<string[]>([])
function addFurther() {
  entry.value.bases[chosen.value.basis]?.tiers[chosen.value.tier]?.further.push(newFurther(kindsToAdd.value))
  kindsToAdd.value = []
}
const choose = (basis: number, tier: number) => { chosen.value = { basis, tier } }
const describeValidity = (from: string | null, until: string | null) => (until ? `至 ${until}` : from && from > today() ? `${dayName(from)}起` : '')
</script>

<template>
  <el-select v-if="items.length > 1" :model-value="item?.at" class="items" filterable aria-label="情形" @update:model-value="(at: number) => choose(at, 0)">
    <template #prefix>{{ items.length }} 种情形</template>
    <el-option v-for="one in items" :key="one.at" :value="one.at" :label="one.basis.itemName ?? one.basis.title ?? '一般情形'" />
  </el-select>
  <div class="scroll rolls" role="group" aria-label="处罚档次" tabindex="0">
    <table>
      <thead>
        <tr>
          <td />
          <th v-for="one in columns" :key="`${one.at}-${one.step}`" scope="col" :class="{ chosen: one.chosen, wide: one.chosen && editing }">
            <button type="button" :aria-pressed="one.chosen" @click="choose(one.at, one.step)">
              <b>{{ one.basis.until && one.basis.until < today() ? '旧法' : '' }}{{ tierName(one.step) }}</b>
              <span>{{ plainText(one.law) }}</span>
              <span>{{ describeValidity(one.basis.from, one.basis.until) }}</span>
              <span v-if="one.basis.itemName && items.length < 2">{{ plainText(one.basis.itemName) }}</span>
            </button>
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ row, label, kinds } in rows" :key="label">
          <th scope="row">{{ label }}</th>
          <td v-for="one in columns" :key="`${one.at}-${one.step}`" :class="{ chosen: one.chosen }" @click="one.chosen || choose(one.at, one.step)">
            <TierCell :model-value="one.basis" :at="one.step" :row="row" :kinds="kinds" :editing="editing && one.chosen" :law="one.law" :read="one.read"
              :differs="one.differs.some(check => check.field === 'fine')">
              <template #persons="{ persons }">
                <el-select :model-value="persons.further.map(kindsOf)" size="small" multiple placeholder="对责任人的其他处罚" aria-label="对责任人的其他处罚"
                  @update:model-value="(now: string[]) => {
                    persons.further = now.map(kind => persons.further.find(was => kindsOf(was) === kind) ?? newFurther([kind]))
                  }" :options="optionsOf(penalties)" />
              </template>
            </TierCell>
          </td>
        </tr>
        <tr v-if="editing">
          <th scope="row">加其他处罚</th>
          <td v-for="one in columns" :key="`${one.at}-${one.step}`" :class="{ chosen: one.chosen }">
            <template v-if="one.chosen">
              <el-select v-model="kindsToAdd" size="small" multiple placeholder="如为多种择一，请一并选择" aria-label="加其他处罚" :options="optionsOf(penalties)" />
              <el-button v-if="kindsToAdd.length" size="small" @click="addFurther">加上</el-button>
            </template>
          </td>
        </tr>
        <tr>
          <th scope="row">移送拘留</th>
          <td v-for="one in columns" :key="`${one.at}-${one.step}`" :class="{ chosen: one.chosen }">
            <p v-for="(ground, at) in one.basis.detention" :key="at">{{ plainText(`${within(ground.article, one.law)} ${conditionOf(ground)}`) }}</p>
            <span v-if="!one.basis.detention.length" class="hint">无</span>
          </td>
        </tr>
        <tr>
          <th scope="row">按日连续处罚</th>
          <td v-for="one in columns" :key="`${one.at}-${one.step}`" :class="{ chosen: one.chosen }">
            <el-select v-if="editing && one.chosen" v-model="one.tier.dailyFine" size="small" clearable :value-on-clear="null" aria-label="本档按日连续处罚"
              :placeholder="`同各档：${one.basis.dailyFine === null ? '未写明' : one.basis.dailyFine ? '可以' : '不适用'}`">
              <el-option :value="true" label="本档可以" /><el-option :value="false" label="本档不适用" />
            </el-select>
            <strong v-else-if="one.tier.dailyFine ?? one.basis.dailyFine">可以</strong>
            <span v-else class="hint">{{ (one.tier.dailyFine ?? one.basis.dailyFine) === null ? '未写明' : '无' }}</span>
          </td>
        </tr>
        <tr v-if="columns.some(one => one.read?.compared)">
          <th scope="row">与旧法的幅度比较</th>
          <td v-for="one in columns" :key="`${one.at}-${one.step}`" :class="{ chosen: one.chosen }">{{ one.read?.compared ?? '—' }}</td>
        </tr>
        <tr>
          <th scope="row">条款和金额</th>
          <td v-for="one in columns" :key="`${one.at}-${one.step}`" :class="{ chosen: one.chosen }">
            <p v-for="(check, at) in one.differs" :key="at" class="fault">{{ plainText(check.says) }}</p>
            <StateTag v-if="!one.differs.length" :word="one.checked.word" :tone="one.checked.tone" />
            <p v-if="one.checked.rest" class="hint">{{ one.checked.rest }}</p>
          </td>
        </tr>
        <tr v-if="marksChanges">
          <th scope="row">该版本</th>
          <td v-for="one in columns" :key="`${one.at}-${one.step}`" :class="{ chosen: one.chosen }">
            <StateTag v-if="one.changes.length" :word="one.changes.some(change => change.fresh) ? '退回后又改' : '有改动'" tone="orange" />
            <span v-else class="hint">未改</span>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.items { display: block; margin: 0 var(--gap-4) var(--gap-2); width: auto; }
table { width: 100%; font-size: var(--text-table); }
th, td { padding: 6px var(--gap-2); border-top: 1px solid var(--line); text-align: left; vertical-align: top; overflow-wrap: anywhere; }
thead th { min-width: 112px; padding: 0; }
thead th, thead td { background: var(--page); }
thead th.wide { min-width: 216px; width: 260px; }
thead button { display: block; width: 100%; padding: 6px var(--gap-2); border: 0; background: none; color: inherit; text-align: left; cursor: pointer; }
thead span { display: block; color: var(--ink-2); font-size: 12px; font-weight: 400; }
tbody th {
  position: sticky; left: 0; z-index: 2; width: 116px; min-width: 116px; padding-left: var(--gap-4); background: var(--surface); color: var(--ink-2);
  font-weight: 400;
}
td.chosen { background: #fffaeb; }
thead th.chosen { background: #fbeec8; }
</style>
