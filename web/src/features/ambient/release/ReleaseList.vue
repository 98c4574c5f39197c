<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import RequestButton from '@/ui/RequestButton.vue'
import { today } from '@/ui/format'
</script>

<template>
  <ListPage name="data-releases" path="/api/data-releases" search-for="名称、人员" :row-path="row => `/data-releases/${row.id}`"
    :empty="{ title: '暂无统一发布', detail: '每月结束后核对各部门的数据，逐项说明差异，批准后每处每个因子只保留一个数值。' }">
    <template #actions>
      <RequestButton path="/api/data-releases" word="按月核对" title="核对月度数据" verb="开始核对" permission="writeReports" opens="/data-releases"
        :initial="() => ({ month: today(-Number(today().slice(8))) })">
        <template #month="{ id, values }">
          <el-date-picker :id="id" v-model="values.month as string" type="month" format="YYYY年M月" value-format="YYYY-MM-DD" :clearable="false" />
        </template>
      </RequestButton>
    </template>
  </ListPage>
</template>
