<script setup lang="ts">
import { computed } from 'vue'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'
import BundleItems from './BundleItems.vue'
import type { BundleReport } from './check'
import { contentWords, faultWords, objectWord, refusalWords, typeWords, verdicts } from './words'

/** Shows the result of a bundle's verification in words. */
const props = defineProps<{ report: BundleReport }>()

const verdict = computed(() => verdicts[props.report.verdict]!)
const objectText = (name: string | undefined) => {
  if (!name) return '未知'
  const slash = name.indexOf('/')
  return `${objectWord(name.slice(0, slash))} ${name.slice(slash + 1, slash + 9)}`
}
const fileText = (name: string) => plainText(name.replace(/^content\/\d+-/, '').replace(/^entries\//, '条目 ')) || '证据包'
</script>

<template>
  <section class="result outlined" aria-live="polite">
    <p class="gap-below"><StateTag v-bind="{ word: verdict.word, tone: verdict.tone }" /> {{ verdict.meaning }}</p>
    <dl class="term-list gap-below">
      <template v-if="report.repacked"><dt>重新打包</dt><dd>该证据包曾被解压并重新打包，非原始文件；本次核对其中的内容</dd></template>
      <template v-if="report.leftovers.length"><dt>未核对</dt><dd>{{ report.leftovers.join('、') }}（重新打包时操作系统加入，不属于证据）</dd></template>
      <template v-if="report.object"><dt>对象</dt><dd>{{ plainText(report.description?.title ?? objectText(report.object)) }}</dd></template>
      <template v-if="report.description?.withheld.length">
        <dt>未放入</dt><dd>{{ plainText(report.description.withheld.join('、')) }}（导出时在日志中无相符的校验值）</dd>
      </template>
      <template v-if="report.verdict === 'intact' && !report.description">
        <dt>注意</dt><dd>该证据包缺少说明：包内材料均完好，但无法证明材料未被抽走，经手人仅有编号</dd>
      </template>
      <template v-if="report.checkpoint">
        <dt>日志</dt><dd>{{ report.checkpoint.origin }}</dd>
        <dt>检查点</dt><dd>{{ report.checkpoint.size }} 条，根 <span class="code">{{ report.checkpoint.root }}</span></dd>
      </template>
      <dt>公钥编号</dt>
      <dd><span class="code">{{ report.keys.map(key => key.id).join('、') || '无' }}</span>
        {{ report.keysFromWithin ? '（取自包内，请与公布的公钥比对）' : '（取自公布的公钥）' }}</dd>
    </dl>
    <template v-if="report.faults.length">
      <h3>发现的问题</h3>
      <ul>
        <li v-for="(fault, i) in report.faults" :key="i">
          <b>{{ faultWords[fault.code] ?? '其他问题' }}</b>：{{ fileText(fault.file) }}<template v-if="fault.subject">（{{ objectText(fault.subject) }}）</template>
          <div v-if="fault.expected" class="code">应为 {{ fault.expected }}</div>
          <div v-if="fault.found" class="code">实为 {{ refusalWords[fault.found] ?? fault.found }}</div>
        </li>
      </ul>
    </template>
    <BundleItems :report="report" />
    <details v-if="report.entries.length">
      <summary>全部 {{ report.entries.length }} 条存证</summary>
      <table class="ruled">
        <thead><tr><th>序号</th><th>时间</th><th>类型</th><th>对象</th><th>包含证明</th><th>内容</th></tr></thead>
        <tbody>
          <tr v-for="entry in report.entries" :key="entry.index">
            <td class="number">{{ entry.index }}</td>
            <td>{{ entry.fields ? entry.fields.t.slice(0, 19).replace('T', ' ') : '未知' }}</td>
            <td>{{ typeWords[entry.fields?.type ?? ''] ?? '未知' }}</td>
            <td>{{ objectText(entry.fields?.obj) }}</td>
            <td>{{ entry.proven ? '成立' : '不成立' }}</td>
            <td>{{ contentWords[entry.content] }}<template v-if="entry.contentFile">：{{ fileText(entry.contentFile) }}</template></td>
          </tr>
        </tbody>
      </table>
    </details>
  </section>
</template>

<style scoped>
.result { margin-top: var(--gap-3); padding: var(--gap-4); overflow-x: auto; }
th { white-space: nowrap; }
ul { margin: 0 0 var(--gap-3); padding-left: 18px; }
summary { padding: var(--gap-2) 0; color: var(--accent); }
.code { overflow-wrap: anywhere; }
</style>
