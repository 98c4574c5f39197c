<script setup lang="ts">
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import ListPage from '@/ui/ListPage.vue'
import { byReader } from '@/ui/list/byReader'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { thisYear, today } from '@/ui/format'
import type { FormValues } from '@/ui/formOptions'
import { percent } from './card'

const session = useSession()
const runs = useLoad(async () => (session.may('readDrafts') ? await get('/api/cards/runs') : []))
useLive('cards', () => void runs.reload())
const endedQuarters = Math.floor((Number(today().slice(5, 7)) - 1) / 3)
const lastQuarter = () => (endedQuarters ? { year: thisYear(), quarter: `${endedQuarters}` } : { year: thisYear() - 1, quarter: '4' })
const quarters = { 1: '第1季度', 2: '第2季度', 3: '第3季度', 4: '第4季度' }
const readQuarter = ({ quarter }: FormValues) => ({ quarter: Number(quarter) })
const purpose = byReader(
  '如本地有黄红牌办法，请先在“法规和规则 › 本地规则”导入，再选择季度测算：重点排污单位超标日均值占有效日均值达到规则比例的列为黄牌，黄牌逾期未改正的列为红牌。',
  '生态环境部门按季度测算超标情况；如本单位被列为黄牌或红牌，将在此显示。',
)
</script>

<template>
  <ListPage name="cards" path="/api/cards" search-for="企业名称" :row-path="row => `/cards/${row.id}`"
    :looks="{ share: { label: '超标比例', text: row => percent(row.share) } }"
    :empty="{ title: '暂无已测算的名单', detail: purpose }">
    <template #actions>
      <RequestButton path="/api/cards/runs" word="测算季度" title="测算黄红牌" verb="测算" permission="checkOrders" :initial="lastQuarter"
        :overrides="{ quarter: { choices: quarters } }" :more="readQuarter" next="按季度末施行的规则计算；同一季度尚未审定的名单将被新的测算替换。" @done="runs.reload()" />
    </template>
    <template #above>
      <p v-if="runs.data.value?.length" class="hint note inset">
        最近测算：{{ runs.data.value[0]!.year }}年第{{ runs.data.value[0]!.quarter }}季度，
        已联网的重点排污单位 {{ runs.data.value[0]!.units }} 家，黄牌 {{ runs.data.value[0]!.yellow }}
        家，红牌 {{ runs.data.value[0]!.red }}
        家（{{ runs.data.value[0]!.ranByName }}，<DateTimeText :value="runs.data.value[0]!.ranAt" />）{{ runs.data.value[0]!.preview ? '；季度未结束，为预测算，不能审定' : '' }}
      </p>
    </template>
  </ListPage>
</template>
