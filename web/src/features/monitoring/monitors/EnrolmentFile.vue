<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { shortText } from '@/ui/format'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/logger-enrolments/${id}`" topic="logger-enrolments" :title="one => `数采仪 ${one.loggerNo}`"
    :state="one => words.LoggerEnrolmentState[one.state]" :looks="{ assign: { primary: true }, refuse: { danger: true } }"
    :initial="one => ({ mn: one.mn ?? one.proposedMn })"
    :facts="one => [
      ['数采仪编号', one.loggerNo], ['处理器编号', one.cpuNo], ['网卡地址', one.macs], ['系统编码', one.systemType], ['来源地址', one.peer],
      ['申请时间', shortText(one.askedAt)], ['平台生成的 MN', one.proposedMn], ['分配的 MN', one.mn], ['未成功的原因', one.trouble],
    ]">
    <template #default="{ thing }">
      <ol v-if="thing.state === 'waiting'" class="steps">
        <li>向企业或运维单位核对数采仪编号和访问密码。申请中的内容由设备自行上报。</li>
        <li>
          新装的设备，先<RouterLink :to="{ path: '/monitors/new', query: { mn: thing.proposedMn, st: thing.systemType, enrolment: id } }">登记数采仪</RouterLink>；
          替换旧设备时无需登记，下一步填写原 MN。
        </li>
        <li>点击“同意并下发 MN”。</li>
      </ol>
      <p v-else-if="thing.state === 'assigned'" class="hint">数采仪已连接平台时立即下发，否则待其再次申请。如 MN 有误或需重发，请再次点击“同意并下发 MN”。</p>
    </template>
  </WorkflowPage>
</template>

<style scoped>
.steps { margin: var(--gap-3) 0 0; line-height: 1.9; }
</style>
