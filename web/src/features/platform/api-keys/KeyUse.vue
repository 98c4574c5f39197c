<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { numberText, shortText } from '@/ui/format'

/** Chart of the daily calls made with an API key. */
const props = defineProps<{ id: string, perDay: number }>()
const load = useLoad(() => get(`/api/api-keys/${props.id}/use`))
const days = computed(() => load.data.value?.days ?? [])
const latestDay = computed(() => days.value[days.value.length - 1]!)
const maxCalls = computed(() => Math.max(1, ...days.value.map(day => day.served + day.refused)))
const totalText = (outcome: 'served' | 'refused') => numberText(days.value.reduce((all, day) => all + day[outcome], 0))
const barStyle = (calls: number) => ({ height: calls ? `max(2px, ${100 * calls / maxCalls.value}%)` : 0 })
</script>

<template>
  <section class="use gap-above">
    <h3>近30天的调用</h3>
    <LoadState :load="load">
      <template #default="{ data }">
        <p v-if="!data.lastAt" class="hint">对方尚未使用该密钥。</p>
        <template v-else>
          <p>今天 <b class="figure">{{ numberText(latestDay.served) }}</b> / {{ numberText(perDay) }} 次<span
            class="hint">　最近一次 {{ shortText(data.lastAt) }}</span></p>
          <p class="hint legend">
            <i class="served" />受理 {{ totalText('served') }}<i class="refused" />拒绝 {{ totalText('refused') }}<span>最多一天 {{ numberText(maxCalls) }} 次</span>
          </p>
          <div class="bars" role="img" :aria-label="`柱状图：近 30 天受理 ${totalText('served')} 次，拒绝 ${totalText('refused')} 次`">
            <div v-for="(day, at) in days" :key="day.day" :title="`${day.day} 受理 ${day.served} 次，拒绝 ${day.refused} 次`">
              <i class="refused" :style="barStyle(day.refused)" /><i class="served" :style="barStyle(day.served)" />
              <small v-if="at % 7 === 1">{{ day.day.slice(5) }}</small>
            </div>
          </div>
        </template>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.figure { font-size: var(--text-figure); }
.served { background: var(--series-1); } .refused { background: var(--overdue); }
.legend { display: flex; align-items: center; gap: var(--gap-2); margin-bottom: var(--gap-1); }
.legend i { width: 10px; height: 10px; } .legend span { margin-left: auto; }
.bars { display: flex; gap: 3px; height: 160px; margin-bottom: var(--gap-6); border-top: 1px dashed var(--line); border-bottom: 1px solid var(--ink-3); }
.bars div { position: relative; display: flex; flex: 1; flex-direction: column; justify-content: flex-end; }
.bars div:hover { background: var(--page); }
small { position: absolute; top: 100%; left: 50%; transform: translateX(-50%); color: var(--ink-3); font-size: 12px; white-space: nowrap; }
</style>
