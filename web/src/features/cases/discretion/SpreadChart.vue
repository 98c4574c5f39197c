<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { yuan } from '../ordinary/case'
import { axisOf, shortYuan } from './axis'

/** The fines of similar cases on one axis, the most similar on top, with the usual range as a background band and this case's amount as a line across. */
const props = defineProps<{ found: Schemas['LikeCasesFound'], own?: number | null }>()
const finedCases = computed(() => props.found.cases.flatMap(one => one.fine ? [{ ...one, fine: one.fine }] : []))
const axis = computed(() => axisOf([
  ...finedCases.value.map(one => one.fine), ...props.own ? [props.own] : [], ...props.found.spread ? [props.found.spread.usualFrom, props.found.spread.usualTo]
    : [],
]))
const leftOf = (amount: number) => `${axis.value.at(amount)}%`
const spanStyle = (from: number, to: number) => ({ left: leftOf(from), width: `${axis.value.at(to) - axis.value.at(from)}%` })
const topOf = (place: number) => `${22 + (place + 0.5) / finedCases.value.length * 52}px`
</script>

<template>
  <figure class="small-text">
    <figcaption>
      类案的罚款
      <span v-if="found.spread" class="hint">
        本地 {{ found.spread.count }} 件，中位数 {{ shortYuan(found.spread.median) }}，通常{{
          found.spread.usualFrom ? `在 ${shortYuan(found.spread.usualFrom)}–` : '不超过 '
        }}{{ shortYuan(found.spread.usualTo) }}
      </span>
      <span v-else class="hint">本地有罚款的类案不足 5 件，不判断是否偏离</span>
    </figcaption>
    <template v-if="finedCases.length">
      <div class="plot">
        <template v-if="found.spread">
          <i class="usual" :style="spanStyle(found.spread.usualFrom, found.spread.usualTo)" />
          <i class="half" :style="spanStyle(found.spread.lower, found.spread.upper)" />
        </template>
        <i v-for="(one, place) in finedCases" :key="one.name + place" class="dot" :class="one.origin" :style="{ left: leftOf(one.fine), top: topOf(place) }"
          role="img"
          :title="`${one.name}：${yuan(one.fine)}`" :aria-label="`${one.name}：${yuan(one.fine)}`" />
        <b v-if="own" class="own" :style="{ left: leftOf(own) }"><span>本案</span></b>
        <small v-for="mark in axis.marks" :key="mark" :style="{ left: leftOf(mark) }" aria-hidden="true">{{ shortYuan(mark) }}</small>
      </div>
      <p class="hint">实心点为您可查看的本地决定，空心点为外地公开的决定（不计入）；越靠上越相近。浅色区域为通常范围，深色区域为居中的一半案件。类案适用的条款可能不同，罚款以本案的法定幅度为限。</p>
    </template>
  </figure>
</template>

<style scoped>
figcaption { font-weight: 600; } figcaption .hint { font-weight: 400; }
.plot { position: relative; height: 80px; margin: 0 22px 24px; border-bottom: 1px solid var(--ink-3); } .plot > * { position: absolute; }
.usual, .half { top: 18px; bottom: 0; background: var(--accent); opacity: .1; } .half { min-width: 2px; opacity: .18; }
.dot { width: 8px; height: 8px; margin: -4px; border: 1px solid var(--accent); border-radius: 50%; background: var(--accent); }
.dot.published { background: var(--surface); }
.own { top: 18px; bottom: 0; border-left: 2px solid var(--near-text); color: var(--near-text); }
.own span { position: absolute; top: -19px; transform: translateX(-50%); white-space: nowrap; font-size: 12px; }
small { top: 82px; transform: translateX(-50%); color: var(--ink-2); font-size: 12px; white-space: nowrap; } .hint { font-size: 12px; }
</style>
