<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { plainText, shortText } from '@/ui/format'

/** One request for help, and the evidence that came back with its custody. */
const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/assist-requests/${id}`" topic="assist-requests" :title="it => it.target" :subtitle="it => it.number"
    :state="it => words.AssistState[it.state]" :due="it => it.dueOn"
    :looks="{ take: { primary: true }, answer: { primary: true } }"
    :facts="it => [['请求单位', it.asker], ['协助单位', it.helper], ['发出', shortText(it.askedAt)], ['联系人', it.contact]]">
    <template #default="{ thing }">
      <p v-if="!thing.inHouse" class="hint said">对方未使用本系统，请下载协助调查函并寄出，再登记签收和答复情况。</p>
      <h3 class="gap-above">协助事项</h3>
      <p class="said">{{ plainText(thing.matter) }}</p>
      <template v-if="thing.answer"><h3 class="gap-above">调查情况</h3><p class="said">{{ plainText(thing.answer) }}</p></template>
      <section v-for="custody in thing.custodies" :key="custody.handedAt">
        <h3 class="gap-above">证据：{{ plainText(custody.handedBy) }} {{ shortText(custody.handedAt) }} 交回</h3>
        <p class="said">{{ plainText(`${custody.takenBy}于 ${shortText(custody.takenAt)} 在${custody.takenWhere}取得。${custody.how}`) }}</p>
        <p v-for="one in custody.exhibits" :key="one.fileId" class="said">
          <a :href="`/api/assist-requests/${id}/exhibits/${one.fileId}`" target="_blank" rel="noopener">{{ plainText(one.name) }}</a>
          <br><code class="hint">SHA-256 {{ one.sha256 }}</code>
        </p>
      </section>
    </template>
  </WorkflowPage>
</template>

<style scoped>
.said { margin-top: var(--gap-2); white-space: pre-line; overflow-wrap: anywhere; }
</style>
