<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { shortText } from '@/ui/format'
import ProposeEpisode from '../episodes/ProposeEpisode.vue'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/forecast-warnings/${id}`" topic="forecast-warnings" :title="it => it.title" :state="it => words.ForecastWarningState[it.state]"
    :facts="it => [['预报', it.detail], ['发出', shortText(it.raisedAt)]]">
    <template #default="{ thing }">
      <p v-if="thing.level && thing.state !== 'lapsed'" class="part gap-above"><ProposeEpisode :level="thing.level" :division="thing.division" /></p>
      <p v-if="thing.forecastId" class="part gap-above"><RouterLink :to="`/forecasts/${thing.forecastId}`">查看当时的模型预报</RouterLink></p>
      <p v-else class="part gap-above"><RouterLink to="/forecast-board">查看现行的正式预报</RouterLink></p>
    </template>
  </WorkflowPage>
</template>
