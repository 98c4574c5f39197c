<script setup lang="ts">
import { useBusy } from '../ui/feedback'
import { isRefused, sendAgain, type Letter } from './letters'

/** Shows why the server has not accepted some letters, which share one reason. The slot holds the actions for correcting refused letters. */
const { some } = defineProps<{ some: Letter[] }>()
const { busy, run } = useBusy()
const retry = () => run(() => Promise.all(some.map(one => sendAgain(one.id))))
</script>

<template>
  <div v-if="some[0]?.refused" class="note" :class="{ bad: isRefused(some[0]) }">
    <p>服务器{{ isRefused(some[0]) ? '未接收' : '暂时无法接收，稍后自动重试' }}：{{ some[0].refused }}</p>
    <div class="chips">
      <button type="button" class="plain" :disabled="busy" @click="retry">重新上传</button>
      <slot v-if="isRefused(some[0])" />
    </div>
  </div>
</template>
