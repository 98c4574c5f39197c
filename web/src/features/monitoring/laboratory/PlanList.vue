<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import { byReader } from '@/ui/list/byReader'
import { usualYear } from '@/ui/periods'
import StateTag from '@/ui/StateTag.vue'
import { thisYear } from '@/ui/format'

/** 自行监测: the samples that the plan requires compared with those taken, by factor and frequency. */
const years = Array.from({ length: 4 }, (_, back) => String(thisYear() - back))
const purpose = byReader(
  '在企业档案的“自行监测方案”中登记项目和频次，监测结果由企业或监测机构导入，此处逐项比对。',
  '此处按自行监测方案，逐项列出本单位应开展的手工监测及完成情况。',
)
</script>

<template>
  <ListPage name="self-monitoring" path="/api/self-monitoring" :initial="{ year: String(usualYear()) }" search-for="企业、排放口、监测项目"
    :lead="({ counts, total }) => (counts.missing ? `${total} 项手工监测中，${counts.missing} 项未按方案完成。如已开展监测，请导入监测结果。` : `${total} 项手工监测均按方案完成。`)"
    :row-path="row => `/sources/${row.enterpriseId}?part=entries`"
    :empty="{ title: '暂无手工监测的计划', detail: purpose, from: '/sources' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.year" aria-label="年度"><el-option v-for="year in years" :key="year" :value="year" :label="`${year} 年`" /></el-select>
    </template>
    <template #cell-done="{ row }">
      <span v-if="!row.due" class="hint">尚未到期</span>
      <StateTag v-else :word="`${row.done} / ${row.due} 次`" :tone="row.done >= row.due ? 'good' : row.done === 0 ? 'bad' : 'near'" />
    </template>
  </ListPage>
</template>
