<script setup lang="ts">
import '@/features/ambient/quality/quality.css'
import { get } from '@/api/client'
import PublicLinks from '@/features/ambient/quality/PublicLinks.vue'
import { useAsked } from '@/features/ambient/quality/useAsked'
import { isOffered } from '@/public/entries'
import LoadState from '@/ui/LoadState.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { dayName, plainText } from '@/ui/format'

/** The enterprises that were over a limit in a month, and what followed. */
const month = useAsked().asked('month')
const load = useFollowingLoad(() => get('/api/public/exceedances', { month: month.value || undefined }))
const monthName = (key: string) => `${key.slice(0, 4)}年${Number(key.slice(5))}月`
</script>

<template>
  <div class="quality">
    <PublicLinks />
    <LoadState v-slot="{ data }" :load="load">
      <header>
        <h1>{{ monthName(data.key) }}自动监测超标的企业</h1>
        <select :value="data.key" aria-label="月份" @change="month = ($event.target as HTMLSelectElement).value">
          <option v-for="one in data.months" :key="one" :value="one">{{ monthName(one) }}</option>
        </select>
      </header>
      <p v-if="!isOffered('/exceedances')" class="card">本局不接收自动监测数据，没有此项名单。</p>
      <p v-else class="hint">数据至{{ dayName(data.until) }}，共 {{ data.enterprises.length }} 家。超标不等于已认定违法；数据更正后，名单随之更正。</p>
      <p v-if="!data.enterprises.length && isOffered('/exceedances')" class="card">该月无判定为超标的自动监测数据。</p>
      <section v-for="(row, at) in data.enterprises" :key="at" class="card">
        <header>
          <h2 v-if="row.id"><RouterLink :to="`/sources/${row.id}`">{{ plainText(row.name) }}</RouterLink></h2><h2 v-else>{{ plainText(row.name) }}</h2>
          <span class="hint">{{ row.divisionName }}</span>
        </header>
        <dl class="term-list">
          <dt>超标</dt><dd><b class="fault">{{ row.days.length }} 天</b>（{{ row.days.map(day => Number(day.slice(8))).join('、') }}日）。{{ plainText(row.say) }}</dd>
          <dt>督办</dt><dd>{{ row.orders ? `下发 ${row.orders} 份，企业已反馈 ${row.answered} 份，已办结 ${row.closed} 份` : '暂无可公开的督办' }}</dd>
          <dt>此后</dt>
          <dd>
            <p v-for="(line, place) in row.since" :key="place">{{ dayName(line.on) }} <RouterLink :to="line.path ?? ''">{{ plainText(line.title) }}</RouterLink>
              <span class="hint"> {{ plainText(line.say) }}</span></p>
            <span class="hint">{{ row.since.length ? '以上为此后公开的全部处理情况，不一定均因该月超标作出。' : '暂无公开的处罚决定或黄红牌。' }}</span>
          </dd>
        </dl>
      </section>
    </LoadState>
  </div>
</template>

<style scoped>
select { min-height: 40px; padding: 0 var(--gap-2); border: 1px solid #82908a; border-radius: var(--radius); font: inherit; }
</style>
