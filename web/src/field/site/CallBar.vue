<script setup lang="ts">
import { useBusy } from '../ui/feedback'
import { camera, current, flowing, hangUp, mark, resume, status, taken } from './videoCall'

/** Shown on every page while the camera is on, so that the officer never transmits without knowing it. */
const { busy, run } = useBusy()
</script>

<template>
  <section v-if="current" class="call-bar" :class="{ flowing }" aria-label="视频连线">
    <RouterLink :to="`/site/${current.taskId}/call`">
      <video :srcObject.prop="camera" autoplay muted playsinline aria-hidden="true" /><b role="status">{{ status }}</b>
    </RouterLink>
    <button v-if="taken" type="button" class="plain" :disabled="busy" @click="run(resume)">恢复</button>
    <button v-else type="button" class="plain" :disabled="busy" @click="run(mark)">标记</button>
    <button type="button" class="plain" @click="hangUp()">挂断</button>
  </section>
</template>

<style scoped>
.call-bar { display: flex; align-items: center; gap: 14px; padding: 0 12px 0 16px; background: #7a4b00; }
.flowing { background: #1f6f5c; }
a { display: flex; flex: 1; align-items: center; gap: 10px; min-width: 0; min-height: 52px; }
a, .plain { color: #fff; }
b { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
video { flex: none; width: 44px; height: 44px; border-radius: 4px; background: #000; object-fit: cover; }
</style>
