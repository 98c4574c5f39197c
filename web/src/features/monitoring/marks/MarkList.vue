<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { byReader } from '@/ui/list/byReader'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { stretchText } from '@/ui/format'
import { lengthText, levelWords } from './mark'

const session = useSession()
const words = useLoad(() => get('/api/marks/words'))
const kinds = computed(() => new Map((words.data.value ?? []).flatMap(one => one.kinds.map(kind => [kind.code, kind.name] as const))))
const purpose = byReader(
  '企业通过“标记填报”或自有系统标记工况和设备状态；按时且与数据相符的标记即时生效，逾期或与数据不符的标记在此审核。',
  '停运、故障、校准等情况请在“标记填报”中按时标记；逾期或与数据不符的标记须经生态环境部门审核。',
)
</script>

<template>
  <ListPage name="marks" path="/api/marks" :opens-at="session.isFirm ? 'all' : 'review'" search-for="企业、排放口、标记、原因"
    :initial="{ industry: '', kind: '', level: '' }" :behind="['industry', 'kind', 'level']" :row-path="row => `/marks/${row.id}`"
    :shows="['enterpriseName', 'state', 'name', 'fromAt', 'late', 'doubts', 'hours', 'outletName', 'note', 'madeBy', 'madeAt']"
    :looks="{
      fromAt: { label: '时段', kind: 'text', minWidth: 210, includes: ['toAt'], text: row => stretchText(row.fromAt, row.toAt) },
      hours: { label: '时长', kind: 'text', text: row => lengthText(Math.round(Number(row.hours) * 60)) },
      late: { label: '时限' },
    }"
    :empty="{ title: '暂无标记', detail: purpose }">
    <template #more="{ filter }">
      <el-select v-model="filter.industry" clearable placeholder="全部行业" aria-label="行业">
        <el-option v-for="one in words.data.value ?? []" :key="one.code + one.name" :value="one.code" :label="one.name" />
      </el-select>
      <el-select v-model="filter.kind" clearable filterable placeholder="全部种类" aria-label="种类">
        <el-option v-for="[code, name] in kinds" :key="code" :value="code" :label="name" />
      </el-select>
      <el-select v-model="filter.level" clearable placeholder="工况和设备" aria-label="工况或设备">
        <el-option v-for="(word, key) in levelWords" :key="key" :value="key" :label="`${word}标记`" />
      </el-select>
    </template>
    <template #actions><el-button type="primary" @click="$router.push('/marks/desk')">在曲线上标记</el-button></template>
    <template #cell-name="{ row }">{{ row.name }} <span class="hint">{{ levelWords[row.level] }}</span></template>
    <template #cell-late="{ row }"><StateTag v-if="row.late" word="逾期" tone="near" /><span v-else>按时</span></template>
    <template #cell-doubts="{ row }">
      <span v-if="row.doubts.length" :title="row.doubts.map(one => `${one.code} ${one.say}`).join('；')">
        <StateTag v-if="row.doubtful" word="不符" tone="bad" /> {{ row.doubts[0]!.say }}{{ row.doubts.length > 1 ? ` 等${row.doubts.length}项` : '' }}
      </span>
      <span v-else class="hint">没有</span>
    </template>
  </ListPage>
</template>
