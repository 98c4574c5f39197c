<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { short } from './check'
import SetAsideMany from './SetAsideMany.vue'

const session = useSession()
</script>

<template>
  <ListPage name="findings" path="/api/findings" search-for="企业、排放口、核查、因子、代码" sort="-score" :selectable="session.may('reviewData')"
    :shows="['enterpriseName', 'name', 'severity', 'score', 'factorName', 'fromAt', 'toAt', 'say', 'outletName', 'state']"
    :looks="{ score: { text: row => short(row.score) } }" :row-path="row => `/findings/${row.id}`" :row-title="row => row.name"
    :row-class="row => (row.setAsideAt || row.goneAt ? 'faded' : '')" :empty="{ title: '暂无异常发现', detail: '小时数据每夜核查，分钟数据和联网情况每小时核查；补传或改动的数据会重新核查。' }">
    <template #above>
      <p class="hint note inset">发现是线索，不是违法结论。同一排放口、同一原因的发现在<RouterLink to="/morning">今日核实</RouterLink>中归为一件，无需逐条处理。</p>
    </template>
    <template #bulk="{ rows, reload }">
      <SetAsideMany act="set-aside" word="搁置" :rows="rows.filter(row => !row.setAsideAt)" @done="reload" />
      <SetAsideMany act="take-up" word="恢复" :rows="rows.filter(row => row.setAsideAt)" @done="reload" />
    </template>
  </ListPage>
</template>
