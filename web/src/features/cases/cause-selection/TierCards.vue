<script setup lang="ts">
import { useId } from 'vue'
import type { TierOffer } from './pick'

/** 档次: the ranges of one article side by side. */
defineProps<{ tiers: readonly TierOffer[], /** Why one cannot be chosen. */ barred: (tier: TierOffer) => string | undefined }>()
const key = defineModel<string>({ required: true })
const name = useId()
</script>

<template>
  <div class="tiers" role="radiogroup" aria-label="档次">
    <label v-for="tier in tiers" :key="tier.key" class="tier" :class="{ on: tier.key === key, barred: barred(tier) }">
      <span><input v-model="key" type="radio" :name="name" :value="tier.key" :disabled="!!barred(tier)"> {{ tier.when ?? '一般情形' }}</span>
      <b>{{ tier.fine ?? '没有罚款' }}</b>
      <small v-if="barred(tier)">{{ barred(tier) }}</small>
    </label>
  </div>
</template>

<style scoped>
.tiers { display: grid; grid-template-columns: repeat(auto-fill, minmax(180px, 1fr)); gap: var(--gap-2); }
.tier {
  display: flex; flex-direction: column; gap: 2px; padding: var(--gap-2); font-size: 12.5px; cursor: pointer;
  border: 1px solid var(--el-border-color); border-radius: var(--radius);
}
.tier b { font-size: 14px; } input { margin: 0 2px 0 0; accent-color: var(--accent); vertical-align: -2px; }
.on { border-color: var(--accent); box-shadow: 0 0 0 1px var(--accent) inset; background: var(--accent-soft); }
.on span { color: var(--accent); font-weight: 600; }
.barred { border-style: dashed; color: var(--ink-3); cursor: default; } .barred b { font-weight: 400; }
</style>
