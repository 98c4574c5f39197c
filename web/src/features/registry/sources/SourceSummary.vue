<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { mediumWord, monitorStates } from './source'

/** A summary of a source in a drawer: who it is, where it is and what it discharges, now or at the end of a past day. */
const props = defineProps<{ id: string, on?: string }>()
const load = useLoad(() => get(`/api/sources/${props.id}`, { on: props.on }))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <p class="in-row gap-below">
        <StateTag :word="data.condition" :tone="data.conditionTone" /> <el-tag v-for="tag in data.tags" :key="tag" type="info" effect="plain">
          {{ plainText(tag) }}
        </el-tag>
      </p>
      <dl class="term-list">
        <dt>种类</dt><dd>{{ data.kindName }}</dd>
        <template v-if="data.creditCode"><dt>统一社会信用代码</dt><dd class="code">{{ data.creditCode }}</dd></template>
        <dt>区划</dt><dd>{{ data.divisionName }}</dd>
        <template v-if="data.industry"><dt>行业</dt><dd>{{ data.industryName }} <span class="code">{{ data.industry }}</span></dd></template>
        <dt>地址</dt><dd>{{ plainText(data.address) || '未登记' }}</dd>
        <template v-if="data.legalRepresentative"><dt>法定代表人</dt><dd>{{ plainText(data.legalRepresentative) }}</dd></template>
      </dl>
      <h3 class="subheading">排放口</h3>
      <ul v-if="data.outlets.length" class="bulleted">
        <li v-for="outlet in data.outlets" :key="outlet.id">
          <span class="code">{{ outlet.code }}</span> {{ plainText(outlet.name) }} · {{ mediumWord[outlet.medium] }}
          <template v-if="outlet.factors.length"> · 因子 {{ outlet.factors.length }} 项</template>
          <template v-if="outlet.closed"> · 已关闭</template>
        </li>
      </ul>
      <p v-else class="hint">尚未登记排放口。</p>
      <h3 class="subheading">监测设备</h3>
      <ul v-if="data.monitors.length" class="bulleted">
        <li v-for="monitor in data.monitors" :key="monitor.id">
          <span class="code">{{ monitor.mn }}</span> {{ plainText(monitor.name) }} · {{ monitorStates[monitor.state]?.word }}
        </li>
      </ul>
      <p v-else class="hint">尚未登记监测设备。</p>
    </template>
  </LoadState>
</template>

<style scoped>
li { padding: 2px 0; overflow-wrap: anywhere; }
</style>
