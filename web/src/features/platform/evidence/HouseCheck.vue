<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { fullText, numberText, plainText } from '@/ui/format'
import { objectWord } from './words'

/** Shows the latest check of files, rows and log against the signed records, with a button that requests a new check. */
const load = useLoad(() => get('/api/evidence/check'))
useLive('evidence', () => void load.reload())
const check = computed(() => load.data.value?.check)
const result = computed(() => check.value?.result)
const isRequesting = ref(false)
const isRunning = computed(() => isRequesting.value || (!!check.value && !check.value.endedAt))

async function requestCheck() {
  isRequesting.value = true
  await perform(() => call('POST', '/api/evidence/check'))
  await load.reload()
  isRequesting.value = false
}
const subjectText = (subject: string) => `${objectWord(subject.split('/')[0]!)} ${subject.split('/')[1] ?? ''}`
</script>

<template>
  <section class="check" aria-label="全面核验">
    <div class="line" aria-live="polite">
      <el-button :loading="isRunning" @click="requestCheck">全面核验</el-button>
      <span v-if="load.problem.value" role="alert">{{ load.problem.value.message }}</span>
      <span v-else-if="check?.endedAt && result">
        <StateTag v-if="!result.faultCount && result.acknowledged?.length" :word="`除已确认的 ${result.acknowledged.length} 处损坏外相符`" tone="near" />
        <StateTag v-else v-bind="result.faultCount ? { word: `${numberText(result.faultCount)} 处不符`, tone: 'bad' } : { word: '全部相符', tone: 'good' }" />
        {{ fullText(check.endedAt) }} 已核对 {{ numberText(result.entries) }} 条存证、{{ numberText(result.files) }} 个文件、{{ numberText(result.rows) }} 行记录
      </span>
      <span v-else-if="check">{{ plainText(check.askedBy) }} 于 {{ fullText(check.askedAt) }} 发起，正在核验；可离开本页。</span>
      <span v-else>将存储的文件、数据库中的记录和日志逐一与签名核对，查出被改动的位置。</span>
    </div>
    <template v-if="result?.faults.length">
      <p class="gap-around">请勿改动或删除任何数据，留存当前检查点，再从备份中取回原件比对。{{ result.faultCount > result.faults.length ? `下面列出前 ${result.faults.length} 处。` : '' }}</p>
      <ul tabindex="0" aria-label="不符之处">
        <li v-for="(fault, i) in result.faults" :key="i">
          <b>{{ fault.what }}</b>：{{ fault.place }}<template v-if="fault.subject">（{{ subjectText(fault.subject) }}）</template>
          <div v-if="fault.expected" class="code">应为 {{ fault.expected }}</div>
          <div v-if="fault.found" class="code">实为 {{ fault.found }}</div>
        </li>
      </ul>
    </template>
  </section>
</template>

<style scoped>
.check { padding: 0 var(--gap-4) var(--gap-3); }
.line { display: flex; gap: var(--gap-3); align-items: center; color: var(--ink-2); }
ul { max-height: 200px; padding-left: 18px; margin: 0; overflow: auto; overflow-wrap: anywhere; }
</style>
