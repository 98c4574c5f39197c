<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'
import { yuan } from '../ordinary/case'
import { ruleInChinese, worthOf } from './tables'

/** A complete discretion table: its rule, its grades, and the current results of its test vectors. */
defineProps<{ sheet: Schemas['ShowTablesSheet'] }>()
const fromText = (factor: Schemas['DiscretionFactor'], option: Schemas['DiscretionOption']) =>
  option.from.map((least, at) => `${words.KnownFact[factor.facts[at]!].word} ≥ ${least}`).join('；') || '人工选定'
</script>

<template>
  <div class="sheet in-column-close">
    <p v-if="sheet.note" class="note box-caution">{{ plainText(sheet.note) }}</p>
    <p>适用：{{ plainText(sheet.causes) || '未指定案由' }}</p>
    <p>{{ plainText(sheet.rule.map(ruleInChinese).join('')) }}</p>
    <table v-if="sheet.factors.length">
      <thead><tr><th>因素</th><th>档次</th><th>数值</th><th>按案卷材料自动选定的条件</th></tr></thead>
      <tbody v-for="factor in sheet.factors" :key="factor.id">
        <tr v-for="(option, at) in factor.options" :key="option.id">
          <th v-if="at === 0" :rowspan="factor.options.length" scope="rowgroup">
            {{ factor.id }} {{ plainText(factor.name) }}<br><span class="hint">{{ plainText(factor.circumstance) }}</span>
            <StateTag v-if="factor.mayNotApply" word="可以不涉及" tone="blue" />
          </th>
          <td>{{ plainText(option.text) }}</td>
          <td class="value unbroken">{{ worthOf(option) }}</td>
          <td class="hint">{{ fromText(factor, option) }}</td>
        </tr>
      </tbody>
    </table>
    <h2 v-if="sheet.vectors.length" class="gap-above">测试向量</h2>
    <p v-for="(vector, at) in sheet.vectors" :key="at">
      <StateTag v-if="vector.computed === vector.expected" word="通过" tone="good" /><StateTag v-else word="不通过" tone="bad" />
      应得 {{ yuan(vector.expected) }}。<span class="hint">{{ plainText(vector.said) }}</span>
    </p>
  </div>
</template>

<style scoped>
table { font-size: 13px; } tbody { border-top: 1px solid var(--line); }
th, td { padding: 4px var(--gap-3) 4px 0; text-align: left; vertical-align: top; } thead th { color: var(--ink-2); font-weight: 400; }
tbody th { width: 22%; } tbody th .hint { font-weight: 400; }
</style>
