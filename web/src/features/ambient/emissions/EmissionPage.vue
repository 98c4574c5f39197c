<script setup lang="ts">
import '../quality/quality.css'
import { computed, watch } from 'vue'
import { download, get, queryText } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import ListLead from '@/ui/list/ListLead.vue'
import { usualYear } from '@/ui/periods'
import { useAsked } from '../quality/useAsked'
import YearPicker from '../quality/YearPicker.vue'
import EmissionChart from './EmissionChart.vue'
import EmissionTable from './EmissionTable.vue'
import PermitRoom from './PermitRoom.vue'
import RelationList from './RelationList.vue'

/** 排放与质量: emissions by area, industry and enterprise beside concentration and weather. */
const [divisions, { asked, choose }] = [useDivisions(), useAsked()]
const [year, pairing, industry] = [asked('year', String(usualYear())), asked('pairing', 'nitrogen', 'industry'), asked('industry')]
const [grouping, step] = [asked('by', 'industries'), asked('step', 'day')]
const query = computed(() => ({ ...divisions.scope, year: Number(year.value), pairing: pairing.value, industry: industry.value || undefined }))
const load = useLoad(() => get('/api/emissions', query.value))
watch(() => queryText(query.value), () => void load.reload())

const lines = computed(() => {
  const found = load.data.value
  if (!found) return []
  return grouping.value === 'counties' || grouping.value === 'enterprises' ? found[grouping.value]
    : found.industries.filter(one => one.key.startsWith(industry.value))
})
</script>

<template>
  <div class="quality">
    <header>
      <PageTitle />
      <template v-if="load.data.value">
        <el-select v-model="pairing" aria-label="污染物" :options="load.data.value.pairings" :props="{ value: 'key', label: 'name' }" />
        <el-select v-model="industry" aria-label="行业" placeholder="全部行业" clearable
          :options="load.data.value.industries.filter(each => each.key)" :props="{ value: 'key', label: 'name' }" />
      </template>
      <YearPicker v-model="year" />
      <el-button class="no-print" @click="perform(() => download('/api/emissions/export', query), '已导出')">导出</el-button>
    </header>
    <LoadState v-slot="{ data }" :load="load">
      <EmptyState v-if="!data.industries.length && data.months.every(one => !Object.keys(one.values).length)" kind="empty" title="该年度暂无排放量和浓度"
        detail="排放量每日按自动监测数据统计，浓度取自生态环境部门的空气站和地表水断面。" />
      <template v-else>
        <ListLead class="bare" :says="`${year}年有 ${data.months.reduce((sum, one) => sum + one.days, 0)} 天的${data.pairing.name}排放量数据，可与浓度逐月对照。`" />
        <div class="compared">
          <section class="card">
            <header>
              <h2>{{ data.area }}各月{{ data.pairing.name }}排放量</h2>
              <el-radio-group v-model="grouping" size="small" aria-label="分组">
                <el-radio-button value="industries">行业</el-radio-button><el-radio-button value="counties">区县</el-radio-button>
                <el-radio-button value="enterprises">企业</el-radio-button>
              </el-radio-group>
            </header>
            <EmissionChart :found="data" :lines="lines" />
          </section>
          <section class="card">
            <header>
              <h2>{{ data.measured.name }}浓度的相关因素</h2>
              <el-radio-group v-model="step" size="small" aria-label="比较的单位">
                <el-radio-button value="day">按日</el-radio-button><el-radio-button value="month">按月</el-radio-button>
              </el-radio-group>
            </header>
            <RelationList :relations="step === 'day' ? data.byDay : data.byMonth" :unit="step === 'day' ? '天' : '个月'" />
            <p class="hint caveat">
              秩相关系数和95%区间。相关不等于因果：季节和天气同时影响生产和扩散。
              此处仅含自动监测的排放口，不含车辆、扬尘、农业、生活源和外来传输，也不能据此认定某一企业的责任。
            </p>
          </section>
        </div>
        <section class="card">
          <EmissionTable :found="data" :lines="lines">
            <template #name="{ line }">
              <RouterLink v-if="grouping === 'enterprises'" :to="`/sources/${line.key}`">{{ plainText(line.name) }}</RouterLink>
              <RouterLink v-else-if="grouping === 'counties'"
                :to="`/amounts${queryText({ level: 'enterprise', factor: data.pairing.emitted, year, division: line.key })}`">
                {{ line.name }}
              </RouterLink>
              <button v-else type="button" class="as-link" @click="choose({ industry: line.key || undefined, by: 'enterprises' })">{{ line.name }}</button>
            </template>
          </EmissionTable>
        </section>
        <PermitRoom :factor="data.pairing.emitted" :year="year" :division="divisions.scope.division" />
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.compared { display: grid; grid-template-columns: minmax(0, 2fr) minmax(360px, 1fr); gap: var(--gap-3); }
.caveat { margin-top: var(--gap-2); font-size: 12px; }
.as-link { text-align: left; }
@media (max-width: 1100px) { .compared { grid-template-columns: minmax(0, 1fr); } }
</style>
