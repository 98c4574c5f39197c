<script setup lang="ts">
import { ref } from 'vue'
import { RouterLink } from 'vue-router'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import ListLead from '@/ui/list/ListLead.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { numberText, plainText } from '@/ui/format'
import RatePeriod from './RatePeriod.vue'
import { percent } from './rate'

/** 重点排污单位联网全覆盖: the number of connected units, their transmission rate by county or city, and the units that are not connected. */
const divisions = useDivisions()
const level = ref<'county' | 'city'>('county')
const from = ref('')
const to = ref('')
const load = useFollowingLoad(() =>
  get('/api/transmission/coverage', { level: level.value, from: from.value || undefined, to: to.value || undefined, ...divisions.scope }),
)
const isBelow = (share: number | null | undefined, target: number) => share !== null && share !== undefined && share < target
</script>

<template>
  <section class="coverage">
    <header class="head in-row-wide gap-below">
      <PageTitle />
      <el-radio-group v-model="level" aria-label="统计层级" class="no-print">
        <el-radio-button value="city">市</el-radio-button>
        <el-radio-button value="county">区县</el-radio-button>
      </el-radio-group>
      <RatePeriod v-model:from="from" v-model:to="to" class="no-print" />
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <EmptyState v-if="data.total.units === 0" kind="empty" title="未登记重点排污单位" detail="在企业档案的标签中添加“重点排污单位”，即可在此统计其联网情况。" />
        <template v-else>
          <ListLead class="bare" :says="`${data.total.units > data.total.connected ? `${data.total.units - data.total.connected} 家重点排污单位尚未联网` : '重点排污单位已全部联网'}${
            isBelow(data.total.product, data.target) ? '，传输有效率未达标' : ''}。点击行政区查看各企业的传输情况。`" />
          <section class="figures outlined gap-below">
            <div><small>重点排污单位</small><b>{{ numberText(data.total.units) }}</b><span class="hint">家（在产）</span></div>
            <div><small>已联网</small><b>{{ numberText(data.total.connected) }}</b><span class="hint">覆盖率 {{ percent(data.total.coverage) }}</span></div>
            <div>
              <small>联网排放口</small>
              <b>{{ numberText(data.total.outletsConnected) }}</b>
              <span class="hint">共 {{ numberText(data.total.outlets) }} 个</span>
            </div>
            <div>
              <small>传输有效率</small>
              <b :class="{ bad: isBelow(data.total.product, data.target) }">{{ percent(data.total.product) }}</b>
              <span class="hint">{{ data.from }} 至 {{ data.to }}</span>
            </div>
          </section>
          <div class="card scroll">
            <table class="ruled">
              <thead>
                <tr>
                  <th scope="col">行政区</th>
                  <th scope="col" class="number">重点单位（家）</th>
                  <th scope="col" class="number">已联网（家）</th>
                  <th scope="col" class="number">覆盖率</th>
                  <th scope="col" class="number">联网排放口</th>
                  <th scope="col" class="number">传输有效率</th>
                  <th scope="col" class="number">即时</th>
                  <th scope="col">未联网单位</th>
                </tr>
              </thead>
              <tbody>
                <tr v-for="area in data.areas" :key="area.division">
                  <th scope="row"><RouterLink :to="`/rates?level=enterprise&division=${area.division}`">{{ area.name }}</RouterLink></th>
                  <td class="number">{{ numberText(area.units) }}</td>
                  <td class="number">{{ numberText(area.connected) }}</td>
                  <td class="number">{{ percent(area.coverage) }}</td>
                  <td class="number">{{ numberText(area.outletsConnected) }} / {{ numberText(area.outlets) }}</td>
                  <td class="number" :class="{ bad: isBelow(area.product, data.target) }">{{ percent(area.product) }}</td>
                  <td class="number">{{ percent(area.productThen, '未统计') }}</td>
                  <td>
                    <span v-if="!area.missing.length" class="hint">全部联网</span>
                    <template v-for="(firm, at) in area.missing" :key="firm.enterpriseId">
                      <span v-if="at">、</span>
                      <RouterLink :to="`/sources/${firm.enterpriseId}`">{{ plainText(firm.name) }}</RouterLink>
                    </template>
                  </td>
                </tr>
              </tbody>
            </table>
          </div>
          <p class="hint">联网：在用并绑定排放口的数采仪已与本系统通讯过。传输有效率按重点单位的小时数据统计，目标 {{ percent(data.target) }}。</p>
        </template>
      </template>
    </LoadState>
  </section>
</template>

<style scoped src="./figures.css"></style>
<style scoped>
.scroll { overflow: auto; margin-bottom: var(--gap-2); }
thead th { white-space: nowrap; }
.number { white-space: nowrap; }
</style>
