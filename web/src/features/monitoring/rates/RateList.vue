<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { RouterLink } from 'vue-router'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import ListPage from '@/ui/ListPage.vue'
import type { Filter } from '@/ui/list/useList'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, numberText, plainText } from '@/ui/format'
import RateCard from './RateCard.vue'
import RatePeriod from './RatePeriod.vue'
import { trustWord } from '@/features/registry/sources/source'
import { levels, percent, percentThen, type Level } from './rate'

/** 传输率、有效率、传输有效率 by city, county, enterprise or outlet. */
const divisions = useDivisions()
const list = ref<{ filter: Filter }>()
const period = computed(() => ({ from: list.value?.filter.from || undefined, to: list.value?.filter.to || undefined }))
const load = useLoad(() => get('/api/transmission/summary', { ...period.value, ...divisions.scope }))
watch(() => [period.value.from, period.value.to, divisions.scope], () => void load.reload())
useLive('transmission', () => void load.reload())
const summary = computed(() => load.data.value)
</script>

<template>
  <ListPage ref="list" name="rates" path="/api/transmission" search-for="企业、排放口、行政区" :initial="{ level: 'county', from: '', to: '' }"
    :lead="({ counts }) => (counts.below ? `${counts.below} 项传输有效率未达标。点击名称查看明细。` : Boolean(counts.met) && '传输有效率均已达标。')"
    :row-title="row => row.owner ? `${row.owner} ${row.name}` : row.name"
    :shows="['name', 'met', 'product', 'transmission', 'validity', 'productThen', 'missing', 'invalid', 'due', 'outlets', 'divisionName']"
    :looks="{
      name: { includes: ['owner'] },
      product: { label: '传输有效率', text: row => percent(row.product ?? row.transmission) },
      transmission: { label: '传输率', text: row => percent(row.transmission) },
      validity: { label: '有效率', text: row => percent(row.validity) },
      productThen: { label: '即时传输有效率', text: row => percentThen(row.productThen, row) },
      transmissionThen: { label: '即时传输率', text: row => percentThen(row.transmissionThen, row) },
      validityThen: { label: '即时有效率', text: row => percentThen(row.validityThen, row) },
    }"
    :empty="{ title: '尚未日结', detail: '每日13时对前一日的小时数据日结；数采仪联网并上报小时数据后，次日即可查看传输率、有效率和传输有效率。' }">
    <template #filters="{ filter }">
      <el-radio-group v-model="filter.level as Level" aria-label="统计层级">
        <el-radio-button v-for="one in levels" :key="one.key" :value="one.key">{{ one.word }}</el-radio-button>
      </el-radio-group>
      <RatePeriod v-model:from="filter.from" v-model:to="filter.to" />
    </template>
    <template #above>
      <section v-if="summary" class="figures outlined gap-below" aria-label="合计">
        <div>
          <small>传输有效率（补全）</small>
          <b :class="{ bad: summary.total.met === false }">{{ percent(summary.total.product ?? summary.total.transmission) }}</b>
          <span class="hint">目标 {{ percent(summary.target) }}</span>
        </div>
        <div>
          <small>传输率</small>
          <b>{{ percent(summary.total.transmission) }}</b>
          <span class="hint">实传 {{ numberText(summary.total.received) }} / 应传 {{ numberText(summary.total.due) }} 组</span>
        </div>
        <div>
          <small>有效率</small>
          <b>{{ percent(summary.total.validity) }}</b>
          <span class="hint">有效 {{ numberText(summary.total.valid) }} / 实传 {{ numberText(summary.total.received) }} 组</span>
        </div>
        <div v-if="typeof summary.total.dueThen === 'number'">
          <small>传输有效率（即时）</small>
          <b>{{ percentThen(summary.total.productThen, summary.total) }}</b>
          <span class="hint">{{ summary.inTimeHour ? `次日${summary.inTimeHour}时前` : `${summary.windowDays}日内` }}到达的数据</span>
        </div>
        <p class="hint whole-row">
          {{ dayText(summary.from) }} 至 {{ dayText(summary.to) }}；{{ summary.lastDay ? `已日结至 ${dayText(summary.lastDay)}` : '尚未日结' }}。地区比率按各排放口的合计数计算。{{
            summary.inTimeHour ? `补全计入数据产生后${summary.windowDays}日内的补传和更正` : '补全计入所有补传和更正' }}{{
            summary.since ? `；本系统从 ${summary.since} 起接收数据，更早的数据不分即时和补传` : ''
          }}。依据：{{ summary.rule }}，{{ summary.clause }}（{{ trustWord[summary.trust] ?? '未载入' }}）。
        </p>
        <p v-if="summary.total.excused" class="hint whole-row">
          已剔除<RouterLink to="/outages">平台中断</RouterLink>期间缺失的 {{ numberText(summary.total.excused) }} 组。{{ summary.outageRuling }}。以上为本系统的处理方式，上级平台的结果可能不同。
        </p>
      </section>
    </template>
    <template #cell-name="{ row }">{{ plainText(row.owner ? `${row.owner} · ${row.name}` : row.name) }}</template>
    <template #drawer="{ row }"><RateCard :key="row.id + period.from + period.to" :row="row" :from="summary?.from" :to="summary?.to" /></template>
  </ListPage>
</template>

<style scoped src="./figures.css"></style>
