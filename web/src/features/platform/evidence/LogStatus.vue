<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import DateTimeText from '@/ui/DateTimeText.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { numberText } from '@/ui/format'

const load = useLoad(() => get('/api/evidence/status'))
useLive('evidence', () => void load.reload())
const signed = computed(() => load.data.value?.signed ?? 0)
const states = { open: { word: '正常', tone: 'good' }, waiting: { word: '待命', tone: 'near' }, broken: { word: '已停止', tone: 'bad' } } as const
defineExpose({ signed })
</script>

<template>
  <LoadState :load="load" :rows="2">
    <template #default="{ data }">
      <p v-if="data.state === 'broken'" class="broken box-refused" role="alert">
        存证日志与已签名的内容不符，已停止写入；新的条目正在排队，不会丢失。请审计管理员在本页发起全面核验，请勿删除任何文件。
      </p>
      <div class="figures">
        <div class="figure"><span>日志条目</span><b>{{ numberText(data.size) }}</b></div>
        <div class="figure">
          <span>最新检查点</span>
          <b>{{ numberText(data.signed) }}</b>
          <small v-if="data.signedAt"><DateTimeText :value="data.signedAt" /> 签</small>
        </div>
        <div class="figure">
          <span>待写入</span>
          <b>{{ numberText(data.waiting) }}</b>
          <small v-if="data.waitingSince">最早 <DateTimeText :value="data.waitingSince" /></small>
        </div>
        <div class="figure"><span>写入状态</span><div><StateTag v-bind="states[data.state]" /></div><small>{{ data.why ?? '每分钟签署一次检查点，决定即时签署' }}</small></div>
        <details class="figure wide">
          <summary>检查点与验证公钥</summary>
          <template v-if="data.checkpoint">
            <p class="hint">请抄录或打印下方的检查点，在本系统之外另行保管。日后可据此核验日志是否被删改。</p>
            <pre class="code">{{ data.checkpoint }}</pre>
          </template>
          <p class="hint">验证公钥（对外公布，供核验证据包时填写）：</p>
          <pre v-for="key in data.keys" :key="key" class="code">{{ key }}</pre>
        </details>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.figures { display: flex; flex-wrap: wrap; gap: var(--gap-3); padding: var(--gap-3) var(--gap-4); }
.figure { min-width: 150px; padding: var(--gap-2) var(--gap-4); background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
.figure > span, small { display: block; color: var(--ink-2); }
.figure b { font-size: 22px; font-weight: 600; font-variant-numeric: tabular-nums; }
.figure small { color: var(--ink-3); font-size: 12px; }
.wide { flex: 1 1 320px; min-width: 260px; }
summary { color: var(--accent); }
pre { margin: 4px 0; white-space: pre-wrap; overflow-wrap: anywhere; }
.broken { margin: var(--gap-3) var(--gap-4) 0; color: var(--overdue-text); }
</style>
