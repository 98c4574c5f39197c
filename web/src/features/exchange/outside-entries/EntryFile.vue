<script setup lang="ts">
import { useRoute, useRouter } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { plainText, shortText } from '@/ui/format'
import CopySheet from './CopySheet.vue'

/** One matter that has to be entered into a higher authority's system. */
const id = String(useRoute().params.id)
const router = useRouter()
const mayCorrect = useSession().may('mendReturns')
async function openNextEntry() {
  const [first] = (await get('/api/outside-entries', { state: 'open', mine: true, size: 1 })).items
  await router.push(first ? `/outside-entries/${first.id}` : '/entering')
}
</script>

<template>
  <WorkflowPage :path="`/api/outside-entries/${id}`" topic="outside-entries" :title="one => `${one.title} ${one.party}`" :subtitle="one => `录入${one.formName}`"
    :state="one => words.OutsideEntryState[one.state]" :due="one => one.dueAt" :beside="['enter']"
    :initial="one => ({ outsideNumber: one.outsideNumber ?? '' })"
    :facts="one => [
      ['对方编号', one.outsideNumber], ['录入人', one.enteredBy ? null : one.persons || '负责上报的人员'],
      ['已录入', one.enteredAt && `${one.enteredBy} ${shortText(one.enteredAt)}`],
    ]">
    <template #default="{ thing, reload }">
      <p class="way gap-around">
        <b v-if="thing.changes" class="caution">录入后修改过{{ plainText(thing.changes) }}，须同步修改对方系统。</b>
        <RouterLink :to="thing.path">打开事项</RouterLink>
      </p>
      <p v-if="thing.fileIds.length" class="way gap-around">回执截图 <FileLinks :ids="thing.fileIds" /></p>
      <CopySheet v-if="mayCorrect && thing.state !== 'lapsed' && thing.state !== 'waived'" :entry="thing" @entered="reload().then(openNextEntry)"
        @stale="reload" />
    </template>
  </WorkflowPage>
</template>
