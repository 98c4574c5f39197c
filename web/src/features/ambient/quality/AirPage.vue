<script setup lang="ts">
import './quality.css'
import { computed, ref, watch } from 'vue'
import { download, get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'
import AirBasis from './AirBasis.vue'
import AirDays from './AirDays.vue'
import AirMonths from './AirMonths.vue'
import AirPresent from './AirPresent.vue'
import { useAsked } from './useAsked'
import { useRenewed } from './useRenewed'
import YearPicker from './YearPicker.vue'

/** 空气质量 of the area, a county or a station. */
const [divisions, { asked, choose }] = [useDivisions(), useAsked()]
const [part, place, year] = [asked('part', 'now'), asked('place'), asked('year', today(-1).slice(0, 4), 'day')]
const nowLoad = useLoad(() => get('/api/air/now', { division: divisions.scope.division }))
watch(() => divisions.chosen, () => { place.value = ''; void nowLoad.reload() })
useRenewed(nowLoad)

const placeQuery = computed(() => (/^(\d{6})?$/.test(place.value) ? { division: place.value || divisions.scope.division } : { siteId: place.value }))
const keepDust = ref(false)
const query = computed(() => ({ ...placeQuery.value, year: Number(year.value), keepDust: keepDust.value }))
const yearLoad = useLoad(() => get('/api/air/year', query.value), false)
watch(() => part.value !== 'now' && JSON.stringify(query.value), wanted => { if (wanted) void yearLoad.reload() }, { immediate: true })
</script>

<template>
  <div class="quality">
    <header>
      <PageTitle />
      <template v-if="part !== 'now'">
        <el-checkbox v-if="part === 'months' && (keepDust || yearLoad.data.value?.basis?.dustDays)" v-model="keepDust">不扣除沙尘天气</el-checkbox>
        <el-button class="no-print" @click="perform(() => download('/api/air/year/export', query), '已导出')">导出日报</el-button>
        <YearPicker v-model="year" />
      </template>
      <el-select v-if="nowLoad.data.value" v-model="place" :placeholder="nowLoad.data.value.air.area.name" aria-label="区县或站点" clearable filterable
        class="no-print">
        <el-option-group label="区县">
          <el-option v-for="one in nowLoad.data.value.air.counties" :key="one.division" :value="one.division" :label="one.name" />
        </el-option-group>
        <el-option-group label="站点">
          <el-option v-for="one in nowLoad.data.value.air.stations" :key="one.id" :value="one.id" :label="one.place.name" />
        </el-option-group>
      </el-select>
      <el-radio-group v-model="part" aria-label="内容" class="no-print">
        <el-radio-button value="now">实时</el-radio-button><el-radio-button value="days">日历和曲线</el-radio-button>
        <el-radio-button value="months">月和年</el-radio-button>
      </el-radio-group>
    </header>
    <LoadState v-if="part === 'now'" v-slot="{ data }" :load="nowLoad">
      <AirPresent v-if="data.air.stations.length" v-model="place" :now="data" />
      <EmptyState v-else kind="empty" title="暂无空气站" detail="在“监测点位”中登记空气站并接入小时数据后，在此显示空气质量指数和首要污染物。" />
    </LoadState>
    <LoadState v-else v-slot="{ data }" :load="yearLoad">
      <p v-if="data.basis" class="hint">评价点位：<AirBasis :basis="data.basis" /></p>
      <p v-else class="hint">单个站点按实测值统计，含待核实的小时，不扣除沙尘天气。</p>
      <EmptyState v-if="!data.days.length" kind="empty" :title="`${data.name}${data.whole.name}无有效日均值`" detail="每日结束后，小时数据充足时才生成日均值。可改选年份或站点。" />
      <AirDays v-else-if="part === 'days'" :year="data" :where="placeQuery" />
      <AirMonths v-else :year="data" @days="day => choose({ part: 'days', day })" />
    </LoadState>
  </div>
</template>
