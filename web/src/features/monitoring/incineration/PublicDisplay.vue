<script setup lang="ts">
import { useIntervalFn } from '@vueuse/core'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { numberText, plainText, shortText, unitText } from '@/ui/format'

/** The public display of one plant, which other sites may embed. */
const route = useRoute()
const load = useLoad(() => get(`/api/public/incineration/${String(route.params.id)}`))
useIntervalFn(() => void load.reload(), 60_000)
const formatValue = (value: number | null | undefined) => (value === null || value === undefined ? '暂缺' : numberText(Number(value), 2))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <section class="in-column">
        <h1>{{ plainText(data.name) }} <span class="hint">{{ data.division }}</span></h1>
        <p v-if="!data.furnaces.length" class="card">该焚烧厂暂无公开的焚烧炉。</p>
        <article v-for="furnace in data.furnaces" :key="furnace.name" class="card">
          <h2>
            {{ plainText(furnace.name) }} <span class="hint">{{ furnace.condition }}</span>
            <span class="heat" :class="{ cold: furnace.celsius !== null && furnace.celsius < furnace.threshold }">炉膛温度
              <b>{{ furnace.celsius === null ? '暂缺' : `${numberText(furnace.celsius, 0)}℃` }}</b> <span class="hint">规定不低于
                {{ furnace.threshold }}℃{{ furnace.celsiusAt ? `，${shortText(furnace.celsiusAt)}` : '' }}</span></span>
          </h2>
          <div class="rolls">
            <table class="ruled">
              <thead>
                <tr>
                  <th scope="col">污染物</th>
                  <th scope="col">小时均值</th>
                  <th scope="col">小时限值</th>
                  <th scope="col">今日均值</th>
                  <th scope="col">昨日均值</th>
                  <th scope="col">日限值</th>
                </tr>
              </thead>
              <tbody>
                <tr v-for="one in furnace.factors" :key="one.name">
                  <td>{{ one.name }} <span class="hint">{{ unitText(one.unit) }}</span></td>
                  <td>{{ formatValue(one.hourMean) }}</td>
                  <td>{{ one.hourLimit ?? '无' }}</td>
                  <td>{{ formatValue(one.dayMean) }}</td>
                  <td>{{ formatValue(one.yesterday) }}</td>
                  <td>{{ one.dayLimit ?? '无' }}</td>
                </tr>
              </tbody>
            </table>
          </div>
        </article>
        <p class="hint">数据由自动监测设备上传，均为折算后浓度，未经人工审核；更新于 {{ shortText(data.at) }}，每分钟更新。</p>
      </section>
    </template>
  </LoadState>
</template>

<style scoped>
h2 { display: flex; flex-wrap: wrap; gap: var(--gap-2); align-items: baseline; margin: 0 0 var(--gap-2); }
.heat { margin-left: auto; font-weight: normal; }
.heat b { font-size: 24px; color: var(--in-time-text); font-variant-numeric: tabular-nums; }
.heat.cold b { color: var(--overdue-text); }
th, td { text-align: right; white-space: nowrap; }
th:first-child, td:first-child { text-align: left; }
</style>
