<script setup lang="ts">
import { words } from '@/api/words'
import { monthAndDay, plainText } from '@/ui/format'
import { awaitsHead, gapsOf, unapproved, type Part, type Unit } from './sheet'

/** For each unit, who takes each part of a case. */
defineProps<{ units: readonly Unit[] }>()
defineEmits<{ gap: [unit: Unit, part: Part] }>()
const rules: Record<Part['part'], string> = {
  dispatch: '可兼任', investigation: '至少 2 名持证人员', review: '非承办人', legalReview: '非承办人、审查人', decision: '另一名负责人',
  hearing: '非承办人', discussion: '2 名负责人',
}
const MAX_SHOWN = 6
// Holders who are chosen or whose certificate is expiring come first.
const shownHolders = (part: Part) =>
  [...part.holders].sort((one, other) => Number(other.chosen || !!other.lastDay) - Number(one.chosen || !!one.lastDay)).slice(0, MAX_SHOWN)
const reliesOnSuperior = (unit: Unit) => unit.parts.some(part => part.holders.some(one => one.chosen && one.above))
</script>

<template>
  <table class="ruled">
    <thead>
      <tr>
        <th scope="col">办案名义</th>
        <th v-for="(rule, part) in rules" :key="part" scope="col">{{ words.CasePart[part].word }}<small>{{ rule }}</small></th>
        <th scope="col">结果</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="unit in units" :key="unit.name" :class="{ lacking: unit.missing && unit.people }">
        <th scope="row">{{ plainText(unit.shortName) }}</th>
        <td v-for="part in unit.parts" :key="part.part">
          <span v-for="(one, index) in shownHolders(part)" :key="index" class="who"
            :class="{ fresh: one.fresh, near: one.lastDay && !one.why, unfit: one.why && one.why !== unapproved }">
            <span class="name">{{ plainText(one.name) }}</span><template v-if="one.why">（{{ one.why }}）</template>
            <template v-else-if="one.lastDay">（证 {{ monthAndDay(one.lastDay) }}到期）</template><template v-else-if="one.above">（上级）</template>
          </span>
          <span v-if="part.holders.length > MAX_SHOWN" class="who">等 {{ part.holders.length }} 人</span>
          <button v-if="part.missing && !awaitsHead(part)" type="button" class="gap" :class="{ quiet: !unit.people, large: part.onlyLarge }"
            :aria-label="`${unit.shortName}的${words.CasePart[part.part].word}暂无人员`" @click="$emit('gap', unit, part)">
            {{ part.holders.some(one => one.chosen) ? '尚缺 1 人' : '没有人' }}
          </button>
        </td>
        <td class="unbroken">
          <span v-if="unit.missing && !unit.people" class="hint">暂无人员</span>
          <b v-else-if="unit.missing && !gapsOf(unit).some(part => !part.onlyLarge)" class="near">局领导批准后能办案</b>
          <b v-else-if="unit.missing" class="bad fault">✕ {{ unit.parts.filter(part => part.missing && !part.onlyLarge).length }} 个环节缺人</b>
          <b v-else-if="unit.lastDay" class="near">能办到 {{ monthAndDay(unit.lastDay) }}</b>
          <b v-else-if="gapsOf(unit).length" class="near">能办案<small>较大案件尚缺人员</small></b>
          <b v-else class="good in-order">✓ {{ reliesOnSuperior(unit) ? '靠上级能办案' : '能办案' }}</b>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
th:first-child { padding-left: var(--gap-4); }
thead th { background: #f0f4f2; white-space: nowrap; }
tbody th, small { font-weight: 400; } small { display: block; font-size: 12px; }
.lacking { background: #fdf4f3; }
.who { display: inline-block; margin-right: var(--gap-2); color: var(--ink-3); }
.fresh { color: var(--ink); font-weight: 600; }
.unfit { color: var(--overdue-text); font-weight: 400; } .unfit .name { text-decoration: line-through; }
.gap { padding: 2px 8px; border: 1px dashed var(--overdue); border-radius: var(--radius); background: var(--surface); color: var(--overdue-text);
  font-weight: 600; white-space: nowrap; cursor: pointer; }
.gap.large { border-color: var(--near); color: var(--near-text); }
.gap.quiet { border-color: var(--paused); color: var(--ink-3); font-weight: 400; }
.near { color: var(--near-text); }
</style>
