<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { shortText } from '@/ui/format'

/** The latest requests to one logger for missing data, shown on the logger's page. */
const props = defineProps<{ monitor: string }>()
const load = useLoad(() => get('/api/backfill', { monitor: props.monitor, size: 8 }))
useLive('conversations', () => void load.reload())
const kinds: Record<string, string> = { hour: '小时', minute: '分钟', day: '日' }
</script>

<template>
  <section class="gap-below">
    <h2 class="gap-below">自动补数</h2>
    <LoadState :load="load" :rows="2">
      <template #default="{ data }">
        <p v-if="!data.items.length" class="hint">未向该数采仪请求过补传：无缺数，或设备未连接。</p>
        <ul v-else class="bulleted">
          <li v-for="one in data.items" :key="one.id">
            {{ shortText(one.askedAt) }} 请求 {{ shortText(one.from) }} 至 {{ shortText(one.to) }} 的{{ kinds[one.kind] }}数据 {{ one.periods }} 组，补到 {{ one.got }}
            组<span class="hint">（第{{ one.turn }}次；{{ one.outcome }}）</span>
          </li>
        </ul>
      </template>
    </LoadState>
  </section>
</template>
