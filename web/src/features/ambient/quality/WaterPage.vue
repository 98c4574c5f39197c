<script setup lang="ts">
import './quality.css'
import { computed, watch } from 'vue'
import { download, get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import RegionMap from '@/ui/RegionMap.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { perform } from '@/ui/feedback'
import { useLoad, useFollowingLoad } from '@/ui/useLoad'
import { plainText, today } from '@/ui/format'
import GradeLegend from './GradeLegend.vue'
import { paint, shortClass, type Section } from './quality'
import RiverStrips from './RiverStrips.vue'
import SectionDays from './SectionDays.vue'
import { useAsked } from './useAsked'
import { useRenewed } from './useRenewed'
import WaterMonths from './WaterMonths.vue'
import YearPicker from './YearPicker.vue'

/** 地表水: the sections along their rivers, and their months. */
const [divisions, { asked, choose }] = [useDivisions(), useAsked()]
const [year, section, period] = [asked('year', today(-1).slice(0, 4)), asked('section', '', 'period'), asked('period')]
const nowLoad = useFollowingLoad(() => get('/api/water/now', { division: divisions.scope.division }))
const query = computed(() => ({ division: divisions.scope.division, year: Number(year.value) }))
const months = useLoad(() => get('/api/water/year', query.value))
const rivers = useLoad(() => get('/api/rivers'))
watch([year, () => divisions.chosen], () => void months.reload())
useRenewed(nowLoad)

const allSections = computed(() => nowLoad.data.value?.sections ?? [])
const mapSections = computed(() => allSections.value.filter(one => !one.department || one.id === section.value))
const placeOf = (shown: Section) => allSections.value.find(one => one.now === shown)
const points = computed(() => mapSections.value.map(({ id, longitude, latitude, now: { name, latest } }) => ({
  id, lon: longitude, lat: latitude, label: name,
  badge: { text: latest ? shortClass(latest.water.grade) : '—', level: latest?.water.grade.level, ...paint(latest?.water.grade) },
})))
const lines = computed(() => (rivers.data.value?.reaches ?? []).map(one => ({ name: one.water, corners: one.line as [number, number][] })))
function openSection(id?: string) {
  choose({ section: id, period: allSections.value.find(one => one.id === id)?.now.latest?.day.slice(0, 7) })
}
</script>

<template>
  <div class="quality">
    <header><PageTitle /><GradeLegend v-if="nowLoad.data.value" :grades="nowLoad.data.value.grades" /></header>
    <LoadState v-slot="{ data }" :load="nowLoad">
      <EmptyState v-if="!data.sections.length" kind="empty" title="暂无地表水断面" detail="在“监测点位”中登记断面并接入或导入数据后，此处沿河显示水质类别。" />
      <template v-else>
        <div class="beside">
          <RegionMap :region="data.division" :points="points" :lines="lines" :credits="rivers.data.value?.credits.join('；')" :selected="section || undefined"
            label="地表水断面" @update:selected="openSection" />
          <section class="card">
            <header><h2>最新一日的水质</h2></header>
            <RiverStrips :sections="data.sections.map(one => one.now)" :month="data.month">
              <template #name="{ section: shown }">
                <button type="button" class="as-link" @click="openSection(placeOf(shown)?.id)">{{ plainText(shown.name) }}</button>
                <span v-if="placeOf(shown)?.department" class="hint">（{{ placeOf(shown)?.department }}）</span>
              </template>
            </RiverStrips>
          </section>
        </div>
        <section class="card">
          <header>
            <h2>各月水质</h2><YearPicker v-model="year" />
            <el-button class="no-print" @click="perform(() => download('/api/water/year/export', query), '已导出')">导出</el-button>
          </header>
          <LoadState v-slot="{ data: found }" :load="months">
            <WaterMonths :year="found" @open="(id, month) => choose({ section: id, period: month })" />
            <p class="hint">月水质按日均值的平均定类，年水质按已结束各月的平均定类。pH、溶解氧、高锰酸盐指数、氨氮、总磷、总氮优先采用自动监测数据。总氮、粪大肠菌群单独评价。点击单元格查看每日各因子的类别。</p>
          </LoadState>
        </section>
      </template>
    </LoadState>
    <el-drawer :model-value="Boolean(section)" title="断面水质" size="min(920px, 96vw)" @close="section = ''">
      <SectionDays v-if="section" :id="section" :key="section + period" :period="period" />
    </el-drawer>
  </div>
</template>
