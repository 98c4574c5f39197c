<script setup lang="ts">
import { useRouter } from 'vue-router'
import type { Schemas } from '@/api/served'
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import { today } from '@/ui/format'

const router = useRouter()
const openReport = (report: unknown) => router.push(`/yearly-reports/${(report as Schemas['MakeYearlyMade']).id}`)
</script>

<template>
  <ListPage name="yearly-reports" path="/api/yearly-reports" search-for="机关" :row-path="row => `/yearly-reports/${row.id}`"
    :empty="{ title: '暂无年报', detail: '每年1月31日前公开上一年的行政执法统计年报。执法负责人或法制审核人员点击“编制年报”，各表按本系统的记录自动统计。' }">
    <template #actions>
      <RequestButton path="/api/yearly-reports" word="编制年报" permission="publish" next="生成草稿；批准前不会公开。"
        :initial="() => ({ year: Number(today().slice(0, 4)) - 1 })"
        @done="openReport" />
    </template>
  </ListPage>
</template>
