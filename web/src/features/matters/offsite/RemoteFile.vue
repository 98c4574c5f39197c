<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import RequestButton from '@/ui/RequestButton.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { plainText, shortText } from '@/ui/format'

/** One remote check: links to the data to review, the materials requested, and the snapshot stored with the result. */
const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/remote-checks/${id}`" topic="remote-checks" :title="it => it.enterpriseName" :state="it => words.RemoteState[it.state]"
    :facts="it => [['检查事项', it.matter], ['发起', `${it.begunBy}，${shortText(it.begunAt)}`], ['检查人', it.doneBy], ['结论时间', it.doneAt && shortText(it.doneAt)]]">
    <template #default="{ thing }">
      <template v-if="thing.state === 'looking'">
        <h3>查看</h3>
        <p class="ways in-row-wide">
          <RouterLink :to="`/sources/${thing.enterpriseId}`">企业档案和监测数据</RouterLink>
          <RouterLink :to="`/readings?enterprise=${thing.enterpriseId}`">图表</RouterLink>
          <RouterLink to="/meters">用电监控</RouterLink>
          <RequestButton path="/api/material-requests" word="调取材料" next="企业在“调取材料”中提交，提交的内容固定在检查记录中。" permission="checkOrders" size="small"
            :initial="() => ({ enterpriseId: thing.enterpriseId })" />
        </p>
      </template>
      <template v-if="thing.seen.length"><h3>作出结论时的数据</h3><ul><li v-for="line in thing.seen" :key="line">{{ plainText(line) }}</li></ul></template>
      <template v-if="thing.findings"><h3>核查情况</h3><p class="said written">{{ plainText(thing.findings) }}</p></template>
      <p class="task gap-above"><RouterLink :to="`/tasks/${thing.taskId}`">查看任务</RouterLink></p>
    </template>
  </WorkflowPage>
</template>

<style scoped>
h3 { margin: var(--gap-4) 0 var(--gap-2); }
ul { margin: 0; padding-left: 20px; line-height: 1.8; }
</style>
