<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { DAY, dateText, dayName, shortNumber, toMillis } from '@/ui/format'

/** 许可排放量: the share of the permitted amount used this year, compared with the share of the year that has passed. */
const props = defineProps<{ enterprise: string, day: string, past: boolean }>()
const year = computed(() => Number(props.day.slice(0, 4)))
const load = useLoad(() => get('/api/amounts', {
  level: 'enterprise', enterpriseId: props.enterprise, year: year.value, size: 50, until: props.past ? props.day : undefined,
}))
watch(() => props.day, () => void load.reload())
const yearStart = computed(() => toMillis(`${year.value}-01-01T00:00:00+08:00`))
const yearEnd = computed(() => toMillis(`${year.value + 1}-01-01T00:00:00+08:00`))
const now = computed(() => toMillis(`${props.day}T12:00:00+08:00`))
const yearElapsed = computed(() => (now.value - yearStart.value) / (yearEnd.value - yearStart.value))
const rows = computed(() => (load.data.value?.items ?? []).filter(row => row.permitTonnes !== null).map(row => {
  const [total, permit] = [Number(row.total) / 1000, Number(row.permitTonnes)]
  const tonnesPerDay = (Number(row.expected) / 1000 - total) / ((yearEnd.value - now.value) / DAY)
  return { name: row.factorName, total, permit, lost: row.unreplaced, share: total / permit, usedUp: total < permit && Number(row.expectedShare) > 1
    && tonnesPerDay > 0
    ? dateText(now.value + (permit - total) / tonnesPerDay * DAY) : '' }
}))
</script>

<template>
  <section class="card amounts" aria-label="许可排放量">
    <h2 class="gap-below">许可排放量 <small>{{ year }} 年至{{ past ? ` ${dayName(day)}` : '今' }}，吨</small></h2>
    <LoadState :load="load" :rows="3">
      <template #default>
        <p v-if="!rows.length" class="hint">未登记许可年排放量，或本年暂无排放量。</p>
        <template v-else>
          <div v-for="row in rows" :key="row.name" class="row">
            <span>{{ row.name }}</span>
            <span class="bar" role="img" :aria-label="`已用 ${Math.round(row.share * 100)}%`">
              <i :class="{ ahead: row.share > yearElapsed, over: row.share > 1 }" :style="{ width: `${Math.min(100, row.share * 100)}%` }" />
              <b :style="{ left: `${yearElapsed * 100}%` }" />
            </span>
            <span class="figure"><b>{{ row.total === 0 && row.lost ? '无数据' : shortNumber(row.total) }}</b><small>/{{ shortNumber(row.permit) }}</small></span>
          </div>
          <p class="hint"><i class="now" /> {{ past ? dayName(day) : '今天' }}按时间进度应达到的位置</p>
          <template v-for="row in rows" :key="row.name">
            <p v-if="row.share > 1" class="bad fault">{{ row.name }}已超过许可量。</p>
            <p v-else-if="row.usedUp" class="near caution"><b>{{ row.name }}约 {{ dayName(row.usedUp) }}用完许可量</b>，按近 30 天的速度</p>
          </template>
        </template>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
h2 small { margin-left: var(--gap-2); color: var(--ink-2); font-size: 13px; font-weight: 400; }
.row { display: grid; grid-template-columns: 76px 1fr 92px; gap: var(--gap-2); align-items: center; padding: 4px 0; }
.bar { position: relative; height: 12px; background: #edf1ef; }
.bar i { display: block; height: 100%; background: #5f988a; }
.bar .ahead { background: var(--near); } .bar .over { background: var(--overdue); }
.bar b { position: absolute; top: -3px; bottom: -3px; border-left: 2px solid var(--ink); }
.figure { text-align: right; } small { color: var(--ink-2); }
.now { display: inline-block; height: 11px; border-left: 2px solid var(--ink); vertical-align: -1px; }
</style>
