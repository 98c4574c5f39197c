<script setup lang="ts">
import Money from '@/ui/Money.vue'
import { shares, type Sums } from './shares'

/** 罚没金额 + 加处罚款 = 已缴 + 核销 + 冲减 + 未到期 + 逾期未缴, in figures and as one bar. Terms of zero are left out. */
defineProps<{ sums: Sums }>()
</script>

<template>
  <div class="in-column-close">
    <div class="terms">
      <p><span>罚没金额</span><Money :fen="sums.imposed" bare /></p>
      <template v-if="sums.lateFee"><b>+</b><p><span>加处罚款</span><Money :fen="sums.lateFee" bare /></p></template>
      <template v-for="({ key, word, colour }, at) in shares.filter(share => sums[share.key])" :key="key">
        <b>{{ at ? '+' : '=' }}</b><p><span><i :style="{ background: colour }" />{{ word }}</span><Money :fen="sums[key]" bare /></p>
      </template>
      <p v-if="sums.toRefund" class="fault at-end"><span>另应退还</span><Money :fen="sums.toRefund" bare /></p>
    </div>
    <div class="bar" aria-hidden="true"><i v-for="{ key, colour } in shares" :key="key" :style="{ flexGrow: sums[key], background: colour }" /></div>
  </div>
</template>

<style scoped>
.terms { display: flex; flex-wrap: wrap; gap: var(--gap-1) var(--gap-3); align-items: flex-end; font-size: 16px; }
p { display: grid; justify-items: start; font-weight: 600; } b { color: var(--ink-3); font-weight: 400; }
p > span:first-child { color: var(--ink-2); font-size: 12px; font-weight: 400; }
span i { display: inline-block; width: 8px; height: 8px; margin-right: 4px; border-radius: 2px; }
.bar { display: flex; height: 10px; overflow: hidden; border-radius: 5px; background: var(--line); }
</style>
