<script setup lang="ts">
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import PhotoRow from '@/ui/PhotoRow.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import ResponseLine from '../tracing/ResponseLine.vue'

const id = String(useRoute().params.id)
const { data: related, reload } = useLoad(() => get(`/api/offsite-findings/${id}/beside`))
useLive(['offsite-findings', 'tasks'], () => void reload())
</script>

<template>
  <WorkflowPage :path="`/api/offsite-findings/${id}`" topic="offsite-findings" :title="one => `${one.enterpriseName} ${words.OffsiteKind[one.kind].word}发现`"
    :state="one => words.OffsiteState[one.state]" :looks="{ respond: { primary: true } }"
    :facts="one => [['手段', words.OffsiteKind[one.kind].word], ['环境要素', words.OffsiteElement[one.element].word], ['发现时间', shortText(one.foundAt)],
                    ['登记人', one.byName]]">
    <template #default="{ thing }">
      <div class="beside in-column gap-above">
        <p class="text written">{{ plainText(thing.text) }}</p>
        <PhotoRow v-if="related?.pictures.length" :ids="related.pictures" label="图片" />
        <FileLinks v-if="related?.files.length" :ids="related.files" />
        <p class="in-row-wide">
          <RouterLink :to="`/sources/${thing.enterpriseId}`">企业档案</RouterLink>
          <RouterLink v-if="related?.surveyId" :to="`/surveys/${related.surveyId}`">走航轨迹</RouterLink>
        </p>
        <template v-if="related?.response"><h2>现场核查</h2><ResponseLine :response="related.response" /></template>
      </div>
    </template>
  </WorkflowPage>
</template>
