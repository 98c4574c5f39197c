<script setup lang="ts">
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import DateTimeText from '@/ui/DateTimeText.vue'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { perform } from '@/ui/feedback'
import { plainText, unitText } from '@/ui/format'
import { short } from './check'

type Row = Schemas['ListRemindersRow']

const session = useSession()

// Records the enterprise's first viewing, which serves as the receipt.
async function markSeen(row: Row, reload: () => Promise<void>) {
  await perform(() => call('POST', `/api/reminders/${row.id}/seen`), '已记入查看时间')
  await reload()
}
const mayAnswer = () => session.may('answerOrders')
</script>

<template>
  <ListPage name="reminders" path="/api/reminders" search-for="企业、排放口、因子" :initial="{ from: '', to: '' }"
    :row-title="row => `${row.factorName}${words.TrendKind[row.kind].word}`"
    :shows="['enterpriseName', 'kind', 'factorName', 'say', 'at', 'seenAt', 'exceeded', 'outletName']"
    :looks="{
      say: { minWidth: 240 },
      value: { includes: ['unit'], text: row => `${short(row.value)} ${unitText(row.unit)}` },
      expected: { includes: ['unit'], text: row => `${short(row.expected)} ${unitText(row.unit)}` },
      limit: { includes: ['unit'], text: row => `${short(row.limit)} ${unitText(row.unit)}` },
      unit: { text: row => unitText(row.unit) },
    }"
    :empty="{ title: '暂无苗头提醒', detail: '小时值连续上升将要达到限值、日均值预计接近限值时，系统提醒企业并在此留存。' }">
    <template #above><p class="hint note inset">超标前的提醒，不属于违法，无需反馈。每个排放口、因子、苗头每天最多提醒一次。</p></template>
    <template #filters="{ filter }"><DayRange v-model:from="filter.from" v-model:to="filter.to" class="days" /></template>
    <template #drawer="{ row, reload }">
      <div class="card-in">
        <p class="say">{{ plainText(row.enterpriseName) }} {{ plainText(row.outletName) }} {{ row.factorName }}{{ plainText(row.say) }}</p>
        <dl class="term-list gap-around">
          <dt>当时数值</dt>
          <dd>{{ short(row.value) }} {{ unitText(row.unit) }}</dd>
          <dt>预计</dt>
          <dd>
            {{ short(row.expected) }}
            {{ unitText(row.unit) }}<span v-if="row.hoursLeft !== null && row.hoursLeft !== undefined">，约 {{ row.hoursLeft }} 小时后达到限值</span>
          </dd>
          <dt>限值</dt>
          <dd>{{ short(row.limit) }} {{ unitText(row.unit) }}（{{ row.limitName }}）</dd>
          <dt>提醒时间</dt>
          <dd><DateTimeText :value="row.at" /></dd>
          <dt>企业查看</dt>
          <dd>
            <template v-if="row.seenAt"><DateTimeText :value="row.seenAt" /> {{ plainText(row.seenBy ?? '') }}</template>
            <template v-else>未查看</template>
          </dd>
          <dt>之后</dt>
          <dd>{{ row.exceeded ? '当日仍然发生超标，已下发督办' : '当日无超标督办' }}</dd>
        </dl>
        <p class="gap-around"><RouterLink :to="`/readings?outlet=${row.outletId}`">查看监测数据</RouterLink></p>
        <el-button v-if="mayAnswer() && !row.seenAt" type="primary" @click="markSeen(row, reload)">知道了</el-button>
      </div>
    </template>
  </ListPage>
</template>

<style scoped>
:deep(.days) { max-width: 230px; }
.say { font-size: 15px; overflow-wrap: anywhere; }
</style>
