<script setup lang="ts">
import '../quality/quality.css'
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, download, get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayName, today } from '@/ui/format'
import { useAsked } from '../quality/useAsked'
import YearPicker from '../quality/YearPicker.vue'
import RankTables from './RankTables.vue'

/** 区县排名 of a month or a year, as the data stand now. It opens on the last month that has ended. */
const [router, divisions, session] = [useRouter(), useDivisions(), useSession()]
const period = useAsked().asked('period', today(-Number(today().slice(8))).slice(0, 7))
const year = computed({ get: () => period.value.slice(0, 4), set: chosen => { period.value = chosen + period.value.slice(4) } })
const month = computed({
  get: () => period.value.slice(5) || 'all',
  set: chosen => { period.value = chosen === 'all' ? year.value : `${year.value}-${chosen}` },
})
const hasEnded = computed(() => period.value < today().slice(0, period.value.length))

const keepDust = ref(false)
const query = computed(() => ({ division: divisions.scope.division, period: period.value, keepDust: keepDust.value }))
const load = useLoad(() => get('/api/quality-ranks', query.value))
const exportTable = (table: 'air' | 'water' | 'sections') => perform(() => download('/api/quality-ranks/export', { ...query.value, table }), '已导出')
watch([period, keepDust, () => divisions.chosen], () => void load.reload())
useLive(['quality-targets', 'dust-periods'], () => void load.reload())
useLive('sites', () => void load.reload(), 5000)
const draftBulletin = () => perform(async () => {
  await router.push(`/quality-bulletins/${(await call('POST', '/api/quality-bulletins', { period: period.value })).id}`)
}, '已起草')
</script>

<template>
  <div class="quality">
    <header>
      <PageTitle />
      <span v-if="!hasEnded && load.data.value" class="hint">至{{ dayName(load.data.value.until) }}，结束后方可起草通报</span>
      <el-checkbox v-if="keepDust || load.data.value?.air.some(row => row.basis?.dustDays)" v-model="keepDust">不扣除沙尘天气</el-checkbox>
      <YearPicker v-model="year" />
      <el-select v-model="month" aria-label="月份" class="no-print short">
        <el-option value="all" label="全年" />
        <el-option v-for="one in 12" :key="one" :value="String(one).padStart(2, '0')" :label="`${one}月`" />
      </el-select>
      <el-dropdown trigger="click" class="no-print" @command="exportTable">
        <el-button>导出</el-button>
        <template #dropdown>
          <el-dropdown-menu>
            <el-dropdown-item command="air">空气质量排名</el-dropdown-item>
            <el-dropdown-item command="water">地表水排名</el-dropdown-item>
            <el-dropdown-item command="sections">断面水质</el-dropdown-item>
          </el-dropdown-menu>
        </template>
      </el-dropdown>
      <el-button v-if="session.may('writeReports')" type="primary" class="no-print" :disabled="!hasEnded" @click="draftBulletin">起草通报</el-button>
    </header>
    <LoadState v-slot="{ data }" :load="load">
      <RankTables v-if="data.whole.days || data.air.some(row => row.days || row.basis?.waitingHours) || data.sections.length" :sheet="data" :year="year" />
      <EmptyState v-else kind="empty" :title="`${data.periodName}无可评价的数据`" detail="排名仅采用参与评价的空气站和地表水断面。可改选月份，或先在“监测点位”中补齐数据。" />
    </LoadState>
  </div>
</template>
