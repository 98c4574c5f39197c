<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import { stateOf } from './ledger'

/** The entries and corrections for an outlet's day, and the result of each balance, newest first. */
const props = defineProps<{ outlet: string, day: string }>()
const load = useLoad(() => get('/api/ledgers/history', { outletId: props.outlet, day: props.day }))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <h3 class="muted gap-above">物料衡算</h3>
      <p v-if="data.balances.length === 0" class="hint">尚未衡算；当日排放量统计后自动进行。</p>
      <ul v-else class="bulleted">
        <li v-for="one in data.balances" :key="one.id" :class="{ earlier: one.supersededAt }">
          <StateTag v-bind="stateOf(one.state)" />
          {{ plainText(one.say) }}。<span class="hint">{{ shortText(one.countedAt) }} 衡算{{ one.supersededAt ? '，已重新衡算' : '' }}</span>
        </li>
      </ul>
      <h3 class="muted gap-above">填报与更正</h3>
      <p v-if="data.lines.length === 0" class="hint">当日无台账，按进水口监测衡算。</p>
      <ul v-else class="bulleted">
        <li v-for="one in data.lines" :key="one.id" :class="{ earlier: one.supersededAt }">
          {{ one.said }}<br>
          <span class="hint">
            {{ plainText(one.madeBy) }}{{ one.madePost ? `（${one.madePost}）` : '' }} {{ shortText(one.madeAt) }}
            {{ one.reason ? `更正：${plainText(one.reason)}` : '填报' }}{{ one.supersededAt ? '，已被更正' : '' }}
          </span>
        </li>
      </ul>
    </template>
  </LoadState>
</template>

<style scoped>
li { margin: var(--gap-1, 4px) 0; overflow-wrap: anywhere; }
.earlier { opacity: 0.65; }
</style>
