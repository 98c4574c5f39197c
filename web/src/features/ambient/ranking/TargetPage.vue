<script setup lang="ts">
import '../quality/quality.css'
import { computed, ref, shallowRef, watch } from 'vue'
import { call, download, get } from '@/api/client'
import type { Answer } from '@/api/served'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import ListLead from '@/ui/list/ListLead.vue'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayName, plainText, today } from '@/ui/format'
import GradeChip from '../quality/GradeChip.vue'
import { useAsked } from '../quality/useAsked'
import YearPicker from '../quality/YearPicker.vue'
import TargetCell from './TargetCell.vue'

/** 目标跟踪: each target compared with the year so far, and the margin left for the rest of the year. */
type Targets = Answer<'/api/quality-targets'>
const [divisions, session] = [useDivisions(), useSession()]
const year = useAsked().asked('year', today(-1).slice(0, 4))
const query = computed(() => ({ division: divisions.scope.division, year: Number(year.value) }))
const load = useLoad(() => get('/api/quality-targets', query.value))
watch([year, () => divisions.chosen], () => void load.reload())
useLive('quality-targets', () => void load.reload())

const mayChange = (row: { fromAbove: boolean }) => session.may('approveReports') && !row.fromAbove
const scaleMax = computed(() => 1.15 * Math.max(1, ...(load.data.value?.air ?? []).flatMap(({ fineParticles: one }) => [one.soFar ?? 0, one.target ?? 0])))
const [chosenRow, isFormOpen] = [shallowRef<Targets['air'][number]>(), ref(false)]
function openForm(row: Targets['air'][number]) { [chosenRow.value, isFormOpen.value] = [row, true] }
function standingText({ year, air, water }: Targets) {
  const set = [...air.flatMap(row => [row.fineParticles, row.goodDays]), ...water.map(row => row.level)].filter(one => one.target !== null)
  const behind = set.filter(one => one.standing === 'behind' || one.standing === 'missed').length
  return set.length ? `${year}年的 ${set.length} 项目标中，${behind} 项进度落后或未完成。` : `${year}年尚未设定目标。请负责人设定各地区和断面的年度目标，设定后在此对照进度。`
}
async function reloadRow() {
  await load.reload()
  chosenRow.value = load.data.value?.air.find(one => one.division === chosenRow.value?.division)
}
async function setClass({ siteId, version }: Targets['water'][number], level?: number) {
  await perform(() => call('POST', '/api/quality-targets/water', { siteId, version, year: load.data.value!.year, level: level ?? null }), '已设定')
  await load.reload()
}
</script>

<template>
  <div class="quality">
    <header>
      <PageTitle />
      <span v-if="load.data.value?.until.startsWith(year)" class="hint">数据至{{ dayName(load.data.value.until) }}；竖线为目标</span>
      <YearPicker v-model="year" coming />
      <el-button class="no-print" @click="perform(() => download('/api/quality-targets/export', query), '已导出')">导出</el-button>
    </header>
    <LoadState v-slot="{ data }" :load="load">
      <EmptyState v-if="!data.air.length && !data.water.length" kind="empty" title="暂无可设定目标的点位"
        detail="登记生态环境部门的空气站和地表水断面后，负责人在此设定年度目标。" />
      <ListLead v-else class="bare" :says="standingText(data)" />
      <section v-if="data.air.length" class="card rolls">
        <table class="figures">
          <thead>
            <tr>
              <th scope="col" class="words">地区</th><th scope="col" class="words">PM2.5年均浓度（μg/m³）</th><th scope="col" class="words">优良天数</th>
              <th v-if="session.may('approveReports')" scope="col" class="no-print">操作</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="row in data.air" :key="row.division">
              <th scope="row" class="words"><RouterLink :to="`/air?part=days&place=${row.division}&year=${data.year}`">{{ row.name }}</RouterLink></th>
              <TargetCell :track="row.fineParticles" :most="scaleMax" :digits="1" /><TargetCell :track="row.goodDays" :most="366" :digits="0" />
              <td v-if="session.may('approveReports')" class="no-print">
                <button v-if="mayChange(row)" type="button" class="as-link" @click="openForm(row)">设定目标</button><span v-else class="hint">上级下达</span>
              </td>
            </tr>
          </tbody>
        </table>
      </section>
      <section v-if="data.water.length" class="card rolls">
        <table class="figures">
          <thead><tr><th v-for="head in ['断面', '区县', '目标', '年水质', '进度', '说明']" :key="head" scope="col" class="words">{{ head }}</th></tr></thead>
          <tbody>
            <tr v-for="row in data.water" :key="row.siteId">
              <th scope="row" class="words"><RouterLink :to="`/water?year=${data.year}`">{{ plainText(row.name) }}</RouterLink></th>
              <td class="words">{{ row.county }}</td>
              <td class="words">
                <el-select v-if="mayChange(row)" :model-value="row.level.target ?? undefined" size="small" clearable placeholder="未设" class="class"
                  :aria-label="`${row.name}的目标类别`" @change="(level?: number) => setClass(row, level)"
                  :options="data.grades.slice(0, -1)" :props="{ value: 'level', label: 'name' }" />
                <template v-else>{{ data.grades[(row.level.target ?? 0) - 1]?.name ?? '未设' }}</template>
              </td>
              <td class="words"><GradeChip :grade="data.grades[(row.level.soFar ?? 0) - 1]" none="月数不足" /></td>
              <td class="words"><StateTag v-bind="words.TargetStanding[row.level.standing]" /></td><td class="words long">{{ row.level.say || '—' }}</td>
            </tr>
          </tbody>
        </table>
      </section>
      <RequestForm v-if="chosenRow" v-model:open="isFormOpen" path="/api/quality-targets/air" :title="`${chosenRow.name}${data.year}年的目标`" verb="设定目标"
        next="留空表示不设目标"
        :initial="{ fineParticles: chosenRow.fineParticles.target, goodDays: chosenRow.goodDays.target }"
        :extra-body="{ area: chosenRow.division, year: data.year, version: chosenRow.version }" @done="load.reload()" @stale="reloadRow" />
    </LoadState>
  </div>
</template>

<style scoped>
.class { width: 84px; }
</style>
