<script setup lang="ts">
import type { Schemas } from '@/api/served'
import type { NextAction } from '@/ui/nextActions'
import { dayText, plainText } from '@/ui/format'
import type { Evidence } from './case'

defineProps<{ evidence: readonly Evidence[], samplings?: readonly Schemas['Sampling'][] }>()
defineEmits<{ act: [next: NextAction, id: string] }>()
</script>

<template>
  <p v-if="evidence.length === 0" class="hint">暂无证据。现场检查笔录、照片、样品的监测报告和自动监测判定在立案时自动转入。</p>
  <table v-else class="evidence ruled">
    <thead><tr><th scope="col">序号</th><th scope="col">名称</th><th scope="col">种类</th><th scope="col">日期、制作或提供人</th><th scope="col">证明内容</th></tr></thead>
    <tbody>
      <tr v-for="one in evidence" :key="one.evidence.id">
        <td class="number">{{ one.evidence.ordinal }}</td>
        <td>
          <a v-if="one.evidence.fileId" :href="`/api/files/${one.evidence.fileId}`">{{ plainText(one.evidence.name) }}</a>
          <RouterLink v-else-if="one.path" :to="one.path">{{ plainText(one.evidence.name) }}</RouterLink>
          <span v-else>{{ plainText(one.evidence.name) }}</span>
          <span v-if="one.evidence.sha256" class="code" :title="`SHA-256 ${one.evidence.sha256}`"> {{ one.evidence.sha256.slice(0, 12) }}</span>
          <p v-if="one.evidence.tradeSecret" class="told">涉及商业秘密，装入副卷</p>
          <p v-if="one.excluded" class="told fault">已排除：{{ plainText(one.excluded) }}</p>
          <p v-else-if="one.evidence.monitoringReport || one.evidence.resultToldOn || one.next.length" class="told">
            <template v-if="one.evidence.resultToldOn">结果 {{ dayText(one.evidence.resultToldOn) }} 告知当事人</template>
            <template v-else>
              <span class="fault">结果未告知当事人</span> <template v-for="next in one.next" :key="next.act">
                <span v-if="next.blocked" :title="next.blocked">告知书待送达</span>
                <button v-else type="button" class="as-link" @click="$emit('act', next, one.evidence.id)">制作结果告知书</button>
              </template>
            </template>
          </p>
          <p v-for="taken in samplings?.filter(each => each.reportId === one.evidence.id)" :key="taken.recordId" :class="{ fault: taken.faults.length }">
            {{ plainText(taken.faults.join('；')
              || `${dayText(taken.on)} ${taken.samplers}采样 ${taken.taken} 个，${taken.attended}在场；资质证书 ${taken.accreditation}`) }}
          </p>
        </td>
        <td>{{ one.kindWord }}</td>
        <td>{{ dayText(one.evidence.takenOn) }}<br>{{ plainText(one.evidence.provider) }}</td>
        <td>{{ plainText(one.evidence.proves) }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
th { white-space: nowrap; }
td { overflow-wrap: anywhere; }
</style>
