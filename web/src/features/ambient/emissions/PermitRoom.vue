<script setup lang="ts">
import { computed, watch } from 'vue'
import { get, queryText } from '@/api/client'
import { leftText, usedUpText, weight } from '@/features/monitoring/amounts/amount'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { dayName, plainText } from '@/ui/format'

/** The enterprises that come nearest to their permitted quantity. */
const props = defineProps<{ factor: string, year: string, division?: string }>()
const query = computed(() => ({ level: 'enterprise' as const, factor: props.factor, year: Number(props.year), division: props.division }))
const load = useLoad(async () => (await get('/api/amounts', { ...query.value, size: 8 })).items.filter(row => row.permitTonnes))
watch(() => queryText(query.value), () => void load.reload())
const widthStyle = (part: number | null) => ({ width: `${Math.min(100, 100 * (part ?? 0))}%` })
</script>

<template>
  <section class="card">
    <header><h2>许可排放量余量</h2><RouterLink :to="`/amounts${queryText(query)}`">全部企业</RouterLink></header>
    <LoadState v-slot="{ data }" :load="load" :rows="3">
      <p v-if="!data.length" class="hint">暂无同时具备许可年排放量和实际排放量的企业。许可量在排放口的监测因子中登记。</p>
      <template v-else>
        <div class="rolls">
          <table class="figures">
            <thead>
              <tr>
                <th scope="col" class="words">企业</th><th scope="col" class="words">已用和预计年末</th>
                <th v-for="head in ['许可量', '已用', '剩余', '照此速度', '统计自']" :key="head" scope="col">{{ head }}</th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="row in data" :key="row.id">
                <th scope="row" class="words"><RouterLink :to="`/sources/${row.enterpriseId}`">{{ plainText(row.name) }}</RouterLink></th>
                <td><p class="gauge" aria-hidden="true"><i :style="widthStyle(row.expectedShare)" /><b :style="widthStyle(row.share)" /></p></td>
                <td>{{ weight(row.permitTonnes! * 1000) }}</td><td>{{ weight(row.total) }}</td><td>{{ leftText(row) }}</td>
                <td :class="{ worse: (row.expectedShare ?? 0) > 1 }">{{ usedUpText(row) }}</td><td>{{ row.firstDay ? dayName(row.firstDay) : '—' }}</td>
              </tr>
            </tbody>
          </table>
        </div>
        <p class="hint">速度取近30日的日均排放量。开始统计前的排放未计入，剩余量会偏大。</p>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.gauge { position: relative; min-width: 180px; height: 10px; background: var(--line); }
i, b { position: absolute; top: 0; left: 0; height: 100%; background: #8fb7ae; } b { background: var(--series-1); }
</style>
