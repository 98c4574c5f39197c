<script setup lang="ts">
import { get } from '@/api/client'
import CurveBeside from '@/features/monitoring/readings/CurveBeside.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import ExplanationSteps from '@/ui/ExplanationSteps.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText, toMillis } from '@/ui/format'
import { lengthOf, outcomeOf } from './verdict'

/** Summary of a verdict, with the steps of its calculation. */
const props = defineProps<{ id: string }>()
const load = useLoad(() => get(`/api/verdicts/${props.id}`))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="in-column">
        <p>
          <RouterLink :to="`/sources/${data.enterpriseId}`">{{ plainText(data.enterpriseName) }}</RouterLink> · {{ plainText(data.outletName) }}
          <StateTag v-bind="outcomeOf(data)" />
        </p>
        <p v-if="data.orderId">督办单：<RouterLink :to="`/orders/${data.orderId}`">{{ data.orderNumber }}</RouterLink></p>
        <CurveBeside :outlet="data.outletId" :factor="data.factor" :from="toMillis(data.startAt)" :until="toMillis(data.startAt) + lengthOf(data)" />
        <ExplanationSteps :why="data.why" />
      </div>
    </template>
  </LoadState>
</template>
