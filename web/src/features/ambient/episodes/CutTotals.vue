<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { valueText } from '../forecasts/forecast'
import { masses } from './cuts'

/** For each warning level: how many enterprises stop or limit production, and the emissions saved per day. */
const props = defineProps<{ division?: string, q?: string, chosen?: string }>()
const load = useFollowingLoad(() => get('/api/emission-cuts/totals', { division: props.division, q: props.q }))
useLive('emission-cuts', () => void load.reload())
</script>

<template>
  <div class="totals">
    <section v-for="total in load.data.value" :key="total.level" :class="[total.level, { chosen: total.level === chosen }]">
      <h3>{{ words.ControlLevel[total.level].word }}预警{{ total.level === chosen ? '（本次）' : '' }}：停产{{ total.stopped }}家，限产{{ total.limited }}家</h3>
      <p class="hint">每天减排（千克）</p>
      <dl><div v-for="[key, name] in masses" :key="key"><dt class="hint">{{ name }}</dt><dd>{{ valueText(total.saved[key], 0, '未填') }}</dd></div></dl>
    </section>
  </div>
</template>

<style scoped>
.totals { display: grid; grid-template-columns: repeat(auto-fit, minmax(250px, 1fr)); gap: var(--gap-3); margin-bottom: var(--gap-3); }
section { padding: var(--gap-3); border: 1px solid var(--line); border-top: 4px solid; border-radius: var(--radius); background: var(--surface); }
.yellow { border-top-color: var(--alarm-yellow); } .orange { border-top-color: var(--alarm-orange); } .red { border-top-color: var(--alarm-red); }
.chosen { background: var(--accent-soft); }
dl { display: flex; justify-content: space-between; gap: var(--gap-2); } dd { font-size: 18px; font-weight: 600; }
</style>
