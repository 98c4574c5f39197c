<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { dayText, plainText } from '@/ui/format'

/** 扣分情形: lists each deduction with the matter that proves it. Deductions that no longer count stay listed, with the reason. */
const props = defineProps<{ deductions: readonly Schemas['Deduction'][] }>()
/** The indexes of the deductions that are ticked. Without them the list has no boxes. */
const chosen = defineModel<number[]>()
const cappedGroups = computed(() => {
  const validItems = props.deductions.filter(one => !one.struckFor)
  return [...new Map(validItems.map(one => [one.code, one])).values()]
    .map(({ code, name, points, most }) => ({ name, most: most ?? Infinity, sum: points * validItems.filter(one => one.code === code).length }))
    .filter(one => one.sum > one.most)
})
</script>

<template>
  <ul v-if="deductions.length" class="unmarked">
    <li v-for="(one, at) in deductions" :key="at" :class="{ struck: one.struckFor }">
      <el-checkbox v-if="chosen" :model-value="chosen.includes(at)" :disabled="Boolean(one.struckFor)" :aria-label="`撤销 ${one.name} ${one.what}`"
        @change="chosen = chosen.includes(at) ? chosen.filter(other => other !== at) : [...chosen, at]" />
      <b>{{ one.veto ? '一票否决' : `−${one.points} 分` }}</b>
      <span>{{ one.name }}</span>
      <RouterLink :to="one.path">{{ plainText(one.what) }}</RouterLink>
      <small>{{ dayText(one.on) }}</small>
      <small v-if="one.struckFor">已撤销：{{ plainText(one.struckFor) }}</small>
    </li>
    <li v-for="one in cappedGroups" :key="one.name">“{{ one.name }}”小计 −{{ one.sum }} 分，按上限计 −{{ one.most }} 分</li>
  </ul>
  <p v-else class="hint">暂无扣分情形。</p>
</template>

<style scoped>
li { display: flex; flex-wrap: wrap; gap: 2px var(--gap-2); align-items: baseline; padding: 5px 0; border-bottom: 1px solid var(--line); }
li:last-child { border: 0; }
b { min-width: 58px; color: var(--overdue-text); }
small { color: var(--ink-2); }
.struck b, .struck span { color: var(--ink-3); text-decoration: line-through; }
</style>
