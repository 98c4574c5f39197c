<script setup lang="ts">
import { get } from '@/api/client'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLoad } from '@/ui/useLoad'

/** 执法事项目录: what is inspected, by whom, and what is asked on site. */
const load = useLoad(() => get('/api/tasks/matters', {}))
</script>

<template>
  <div class="card">
    <PageTitle />
    <p class="hint">年度计划据此编制；现场检查表按任务所含事项合并生成。本单位的目录在<RouterLink to="/local-rules">本地规则</RouterLink>中用表格导入。</p>
    <LoadState :load="load">
      <template #default="{ data }">
        <el-table :data="data">
          <TableColumn v-slot="{ row }" :of="data" label="事项" min-width="180">
            {{ row.name }}<p v-if="row.basis" class="hint">{{ row.basis }}</p>
          </TableColumn>
          <TableColumn v-slot="{ row }" :of="data" label="责任主体" min-width="140">{{ row.body }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="data" label="行业" min-width="240">{{ row.industries.join('、') || '不限' }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="data" label="每年检查" width="100">{{ row.percent ? `${row.percent}%` : '不列计划' }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="data" label="现场检查内容" min-width="320"><p v-for="one in row.questions" :key="one">{{ one }}</p></TableColumn>
        </el-table>
      </template>
    </LoadState>
  </div>
</template>
