<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { RowOf, Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import ListPage from '@/ui/ListPage.vue'
import { usualYear } from '@/ui/periods'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { dayText, plainText, thisYear, today } from '@/ui/format'

type Row = RowOf<'/api/self-monitoring/units'>

/** 自行监测和公开 by enterprise: compares its plan, its results and the results that it published. */
const session = useSession()
const years = Array.from({ length: 4 }, (_, back) => String(thisYear() - back))
const isCheckOpen = ref(false)
const checkTarget = shallowRef<{ row: Row, sheet: Schemas['ListPublishedSheet'], lines: string }>()
async function openCheck(row: Row, from: 'lines' | 'measured') {
  const sheet = await perform(() => get(`/api/self-monitoring/units/${row.id}/published`, { year: row.year }))
  if (sheet) [checkTarget.value, isCheckOpen.value] = [{ row, sheet, lines: sheet[from] }, true]
}
</script>

<template>
  <ListPage name="self-monitoring-units" path="/api/self-monitoring/units" :initial="{ year: String(usualYear()) }" search-for="企业"
    :row-title="row => row.enterpriseName"
    :empty="{ title: '暂无手工监测的方案和结果', detail: '在企业档案中登记自行监测方案，导入监测结果，再核对企业公开的结果，此处逐家比对。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.year" aria-label="年度"><el-option v-for="year in years" :key="year" :value="year" :label="`${year} 年`" /></el-select>
    </template>
    <template #row-actions="{ row }">
      <el-button v-if="session.may('checkOrders')" type="primary" plain size="small" @click.stop="openCheck(row, 'lines')">核对公开</el-button>
    </template>
    <template #drawer="{ row }">
      <p>
        方案要求 {{ row.due }} 次，按期监测 {{ row.done }} 次；监测结果 {{ row.results }} 项，{{
          row.checkedOn ? `${dayText(row.checkedOn)} 核对时已公开 ${row.published} 项` : '公开情况尚未核对'
        }}{{ row.checkedOn && row.unchecked ? `，此后的 ${row.unchecked} 项待核对` : '' }}。
      </p>
      <p class="acts gap-around">
        <template v-if="session.may('checkOrders')">
          <el-button size="small" @click="openCheck(row, 'lines')">{{ row.checkedOn ? '补充或更正公开的结果' : '录入公开的结果' }}</el-button>
          <el-button v-if="row.results" size="small" @click="openCheck(row, 'measured')">按监测结果填入后核对</el-button>
        </template>
        <el-button size="small" @click="$router.push(`/sources/${row.id}?part=entries`)">企业档案</el-button>
      </p>
      <ul class="unmarked">
        <li v-for="(one, at) in row.differences" :key="at">
          <StateTag v-bind="words.MonitoringGap[one.kind]" /> {{ plainText(`${one.outlet} ${one.factor}，${one.when}`) }}
          <p v-if="one.kind !== 'unmeasured'" class="hint">监测：{{ one.measured || '没有结果' }}；公开：{{ plainText(one.published) || '未公开' }}</p>
        </li>
      </ul>
    </template>
    <template #foot>
      <RequestForm v-if="checkTarget" v-model:open="isCheckOpen" :path="`/api/self-monitoring/units/${checkTarget.row.id}/published`" verb="保存"
        :title="`核对公开情况：${checkTarget.row.enterpriseName}`" next="以企业实际公开的内容为准：不一致的请修改，未公开的请删除。"
        :initial="{ address: checkTarget.sheet.address, checkedOn: today(), lines: checkTarget.lines }"
        :extra-body="{ year: checkTarget.row.year, version: checkTarget.sheet.version }" />
    </template>
  </ListPage>
</template>

<style scoped>
li { padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
</style>
