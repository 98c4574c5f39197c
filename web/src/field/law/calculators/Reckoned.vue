<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { trustWords } from '../handbook'
import type { Reckoning } from '../reckon'

/** Shows a calculator's result with its steps, and below it the sources of the figures. */
defineProps<{ reckoning?: Reckoning, sources?: Pick<Schemas['OxygenRule'], 'document' | 'clause' | 'trust'>[] }>()
const tones = { kept: 'good', passed: 'bad', open: '' }
</script>

<template>
  <div role="status">
    <div v-if="reckoning" class="card">
      <h2 :class="tones[reckoning.outcome]">{{ reckoning.result }}</h2>
      <p v-for="line in reckoning.working" :key="line">{{ line }}</p>
    </div>
  </div>
  <p v-for="source in sources" :key="source.document" :class="source.trust === 'memory' ? 'note' : 'hint'">
    依据：{{ source.document }} {{ source.clause }}（{{ trustWords[source.trust] }}）
  </p>
</template>
