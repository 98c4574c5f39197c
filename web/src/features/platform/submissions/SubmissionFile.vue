<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { plainText, shortText } from '@/ui/format'

/** Shows the content of a submission to the person who signs it. */
const id = String(useRoute().params.id)
const session = useSession()
</script>

<template>
  <WorkflowPage :path="`/api/submissions/${id}`" topic="submissions" :title="it => it.title" :state="it => words.SubmissionState[it.state]"
    :due="it => it.dueAt" :looks="{ sign: { primary: true, confirm: '签署后即以企业名义提交，请先核对填报内容和附件。' } }"
    :facts="it => [['企业', session.plantOf(it.enterpriseId)], ['填报人', it.filledBy], ['填报时间', shortText(it.filledAt)],
                   ['签署人', it.signedBy], [it.state === 'sentBack' ? '退回时间' : '签署时间', it.decidedAt && shortText(it.decidedAt)]]">
    <template #default="{ thing }">
      <h3 class="subheading">填报内容</h3>
      <p v-if="thing.content.length === 0">除标题所述外无其他内容。</p>
      <dl class="term-list">
        <template v-for="(line, at) in thing.content" :key="at">
          <dt>{{ line.label }}</dt>
          <dd v-if="line.files.length" class="written"><FileLinks :ids="line.files" /></dd>
          <dd v-else class="written">{{ plainText(line.value) }}</dd>
        </template>
      </dl>
      <p v-if="thing.state === 'waiting'" class="hint gap-above">签署后以企业名义提交，与直接填报的效力相同。报送时间按签署的时间计算，请尽快签署；如标记逾期签署，须经生态环境部门审核。如内容有误，请退回填报人。</p>
    </template>
  </WorkflowPage>
</template>

<style scoped>
@media (max-width: 700px) { dl { grid-template-columns: minmax(0, 1fr); gap: 2px; } dd { margin-bottom: var(--gap-2); } }
</style>
