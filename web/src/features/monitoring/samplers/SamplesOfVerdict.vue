<script setup lang="ts">
import { get } from '@/api/client'
import DateTimeText from '@/ui/DateTimeText.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { sampleStates } from './sampler'

/** Water samples retained because of a verdict, with their current state and the laboratory's result. Renders nothing when there are none. */
const props = defineProps<{ verdict: string }>()
const load = useLoad(() => get(`/api/samplers/samples/of-verdict/${props.verdict}`))
useLive('samplers', () => void load.reload())
</script>

<template>
  <section v-if="load.data.value?.length" class="card">
    <h2>留样</h2>
    <p v-for="sample in load.data.value" :key="sample.id">
      <RouterLink :to="`/samplers/${sample.samplerId}`">{{ sample.number }}</RouterLink> <StateTag v-bind="sampleStates[sample.state]" /> {{ sample.vaseNo }}
      号瓶，<DateTimeText :value="sample.sampledAt" /> 采
      <template v-if="sample.reportNo">；实验室检测结果 <b>{{ sample.resultValue }} {{ sample.resultUnit }}</b>（报告 {{ plainText(sample.reportNo) }}）</template>
    </p>
  </section>
</template>
