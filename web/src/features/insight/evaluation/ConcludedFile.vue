<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { download, get } from '@/api/client'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortText } from '@/ui/format'
import { useOwnerField, valueText } from './figures'
import SheetParts from './SheetParts.vue'

/** A concluded evaluation: its conclusion, its improvements, and its figures at the time of conclusion. */
const id = String(useRoute().params.id)
const sheet = useLoad(() => get(`/api/evaluations/${id}/sheet`))
const items = useLoad(() => get(`/api/evaluations/${id}/improvements`))
useLive('improvements', () => void items.reload())
const ownerId = useOwnerField()
const gaugeField = computed(() => ({
  kind: 'choice' as const,
  choices: Object.fromEntries((sheet.data.value?.gauges ?? []).map(({ head, now }) => [head.key, `${head.title}（${valueText(now.value, head.unit)}）`])),
}))
const rules = computed(() => sheet.data.value?.rules.map(rule => `${rule.title}（${rule.from} 版）`).join('、'))
</script>

<template>
  <div>
    <WorkflowPage :path="`/api/evaluations/${id}`" topic="evaluations" :title="one => one.title" :state="one => words.EvaluationState[one.state]"
      :overrides="() => ({ ownerId, gauge: gaugeField })" :facts="one => [['地区', one.area], ['期间', `${one.fromDay} 至 ${one.toDay}`],
        ['评估人', `${one.concludedByName}，${shortText(one.concludedAt)}`], ['依据', rules]]">
      <template #default="{ thing }">
        <h3>评估结论</h3>
        <p class="written">{{ plainText(thing.conclusion) }}</p>
        <h3>改进事项</h3>
        <p v-if="items.data.value?.length === 0" class="hint">尚未交办。每个薄弱环节指定一位责任人，并确定期限和衡量指标。</p>
        <p v-for="item in items.data.value" :key="item.id" class="item">
          <RouterLink :to="`/improvements/${item.id}`">{{ plainText(item.title) }}</RouterLink>
          <span>{{ item.ownerName }}，{{ dayText(item.dueAt) }} 前</span>
          <StateTag v-bind="words.ImprovementState[item.state]" />
        </p>
        <p class="files no-print">
          <el-button @click="perform(() => download(`/api/evaluations/${id}/paper`), '已下载')">下载评估报告</el-button>
          <el-button @click="perform(() => download(`/api/evaluations/${id}/export`), '已导出')">导出数据</el-button>
        </p>
      </template>
    </WorkflowPage>
    <h2 class="kept">作出结论时的数据 <span class="hint">数字不再变动；打开后显示相关记录的当前情况</span></h2>
    <LoadState :load="sheet"><template #default="{ data }"><SheetParts :sheet="data" /></template></LoadState>
  </div>
</template>

<style scoped>
h3 { margin: var(--gap-4) 0 var(--gap-1); font-size: 14px; }
.item { display: flex; flex-wrap: wrap; gap: 0 var(--gap-3); padding: 3px 0; } .item a { flex: 1; }
.files { margin-top: var(--gap-4); } .kept { margin: var(--gap-4) 0 var(--gap-2); } .kept .hint { font-weight: 400; }
</style>
