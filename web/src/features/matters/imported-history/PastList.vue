<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import CorrectRow from './CorrectRow.vue'
import DoubtfulFines from './DoubtfulFines.vue'
import LeftDecisions from './LeftDecisions.vue'

/** List of all imported records that predate this program. Each row opens its entity on the usual page for that kind. */
const session = useSession()
const correctingId = ref<string>()
const doubtful = ref<{ reload: () => unknown }>()
</script>

<template>
  <ListPage name="past" path="/api/past" :row-path="row => row.path" search-for="编号、文号、对象"
    :empty="{ title: '尚未导入历史数据', detail: '启用本系统以前的处罚、检查、信访、问题和在办案件导入以后，计入企业档案、信用评价、检查频次和统计。' }">
    <template #actions>
      <el-button v-if="session.may('publish')" type="primary" @click="$router.push('/past/import')">导入历史数据</el-button>
    </template>
    <template v-if="session.may('publish')" #row-actions="{ row, reload }">
      <template v-if="row.kind === 'decision' || session.may('dispatchTasks')">
        <el-button size="small" @click="correctingId = row.id">更正</el-button>
        <RequestButton :path="`/api/past/${row.id}/remove`" word="撤回" :title="`撤回 ${row.number}`" size="small" @done="reload(); doubtful?.reload()"
          next="撤回后不再出现在档案和统计中，可重新导入。" />
      </template>
    </template>
    <template #above><LeftDecisions /><DoubtfulFines ref="doubtful" @correct="id => { correctingId = id }" /></template>
    <template #foot>
      <CorrectRow v-if="correctingId" :id="correctingId" open @update:open="open => { if (!open) { correctingId = undefined; doubtful?.reload() } }" />
    </template>
  </ListPage>
</template>
