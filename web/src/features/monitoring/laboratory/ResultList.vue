<script setup lang="ts">
import { useRouter } from 'vue-router'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { dateText, fullText, unitText } from '@/ui/format'

/** 手工监测: laboratory results for manually taken samples. */
const session = useSession()
const router = useRouter()

// The limit applies to the converted value, so the measured and converted values are shown together.
function resultText(row: RowOf<'/api/manual-results'>) {
  if (row.convertedText) return `实测 ${row.valueText}，折算 ${row.convertedText} ${unitText(row.unit)}`.trim()
  return `${row.valueText} ${row.below && !row.value ? '' : unitText(row.unit)}`.trim()
}
</script>

<template>
  <ListPage read-back name="manual-results" path="/api/manual-results" search-for="企业、排放口、项目、报告编号"
    :initial="{ from: '', to: '', outletId: '', exceeded: '' }"
    :shows="['enterpriseName', 'outletName', 'sampledAt', 'factorName', 'valueText', 'limitText', 'exceeded', 'purpose', 'laboratory']"
    :looks="{
      sampledAt: { text: row => (row.hourKnown ? fullText(row.sampledAt) : dateText(row.sampledAt)) },
      valueText: { includes: ['unit', 'convertedText'], text: resultText },
      unit: { text: row => unitText(row.unit) },
    }"
    :empty="{ title: '暂无手工监测结果', detail: '把监测站或者检测机构的结果表导入，即可与自动监测数据比对。' }">
    <template #above>
      <p class="hint note">知道采样时刻的结果与该小时的自动监测数据比对，差距超过允许误差的，成为异常发现“与手工监测不符”。</p>
    </template>
    <template #filters="{ filter }">
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
      <el-select v-model="filter.exceeded" clearable placeholder="结论" aria-label="结论" class="short">
        <el-option value="true" label="超标" /><el-option value="false" label="达标" />
      </el-select>
    </template>
    <template #actions>
      <el-button v-if="session.may('editSources')" type="primary" @click="router.push('/sources/import?kind=results')">导入结果</el-button>
    </template>
  </ListPage>
</template>

<style scoped>
.note { padding: var(--gap-2) var(--gap-4); }
.short { width: 110px; }
</style>
