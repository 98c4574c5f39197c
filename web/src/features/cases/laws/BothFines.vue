<script setup lang="ts">
import { computed } from 'vue'
import { numberText, plainText } from '@/ui/format'
import type { Violation } from '../ordinary/violations'
import type { Side } from './laws'

/** The fine line by line under both laws. Without a table, the amount is mapped to the same relative position in the other range. */
const props = defineProps<{
  sides: readonly Side[], weighed: NonNullable<Violation['assessment']>, /** Names of the evidence by its id. */ evidence: Map<string, string>
}>()
const formatYuan = (yuan?: number | null) => (yuan === null || yuan === undefined ? '—' : numberText(yuan, 2))

function describePosition({ range, fine }: Side) {
  if (!range?.max || !fine || range.max === range.min) return '—'
  return fine < range.min ? `下限的 ${numberText(fine / range.min * 100, 1)}%` : `${numberText((fine - range.min) / (range.max - range.min) * 100, 1)}%`
}

const rows = computed(() => {
  const [first] = props.sides
  if (first?.steps.length && props.sides.every(side => side.steps.length === first.steps.length))
    return first.steps.map(({ name, inCase, factorId }, at) => ({
      name, factorId, values: props.sides.map(side => side.steps[at]!.value),
      // A formula is filled in with the numbers of one law, so it is shown only where both have the same.
      inCase: props.sides.every(side => side.steps[at]!.inCase === inCase) ? inCase : (props.sides.find(side => side.applies) ?? first).steps[at]!.inCase,
    }))
  const row = (name: string, inCase: string, value: (side: Side) => string) => ({ name, inCase, factorId: null, values: props.sides.map(value) })
  return [
    row('法定下限', '', side => formatYuan(side.range?.min)), row('法定上限', '', side => formatYuan(side.range?.max)),
    row('在幅度中的位置', props.weighed.reason, describePosition), row('罚款', '', side => formatYuan(side.fine)),
  ]
})
const evidenceNames = (factorId?: string | null) =>
  props.weighed.choices.filter(one => one.factorId === factorId).flatMap(one => one.evidenceIds.map(id => props.evidence.get(id))).filter(Boolean).join('、')
</script>

<template>
  <table class="ruled">
    <thead>
      <tr>
        <th scope="col">步骤</th><th scope="col">本案情况和证据</th>
        <th v-for="side in sides" :key="side.word" scope="col" class="number" :class="{ applies: side.applies }">{{ side.word }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="(row, line) in rows" :key="line">
        <th scope="row" :class="{ factor: row.factorId }">{{ plainText(row.name) }}</th>
        <td class="case">{{ plainText(row.inCase) }} <small>{{ plainText(evidenceNames(row.factorId)) }}</small></td>
        <td v-for="(value, at) in row.values" :key="at" class="number" :class="{ applies: sides[at]!.applies }">{{ value }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
thead { background: var(--page); } tbody th { min-width: 6em; }
.factor { padding-left: var(--gap-6); color: var(--ink-2); } .case { color: var(--ink-2); overflow-wrap: anywhere; } small { color: var(--accent); }
.number { white-space: nowrap; } .applies { background: var(--accent-soft); }
tbody tr:last-child > * { font-size: 16px; font-weight: 600; } tbody tr:last-child > .applies { color: var(--accent); }
@media (max-width: 600px) { th, td { padding: 6px 4px; } .factor { padding-left: var(--gap-2); } .case { min-width: 7em; } tbody th { min-width: 4em; } }
</style>
