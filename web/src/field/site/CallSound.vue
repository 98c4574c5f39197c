<script setup lang="ts">
import { onBeforeUnmount } from 'vue'
import { call } from '@/api/client'
import { useLive } from '@/ui/useLive'
import type { Signal } from '@/ui/video/connection'
import LivePlayer from '@/ui/video/LivePlayer.vue'
import { complain } from '../ui/feedback'
import { camera, hangUp, known, refresh, resume } from './videoCall'

/** Stays beside all pages while a call lasts: plays the voice from the office, follows the call, and keeps the screen on. */
const props = defineProps<{ taskId: string, id: string }>()
const signal: Signal = offer => call('POST', `/api/tasks/${props.taskId}/video-calls/${props.id}/receive`, offer)

useLive('video-calls', () => void refresh(), 50)
const asking = setInterval(() => void refresh(), 5000)

let awake: Promise<WakeLockSentinel | undefined> | undefined
function shown() {
  if (document.hidden) return
  if ('wakeLock' in navigator) awake = navigator.wakeLock.request('screen').catch(() => undefined)
  // Taking a photo gives the camera to another app.
  if (camera.value?.getTracks().some(track => track.readyState === 'ended')) resume().catch(complain)
}
shown()
document.addEventListener('visibilitychange', shown)

onBeforeUnmount(() => {
  clearInterval(asking)
  document.removeEventListener('visibilitychange', shown)
  void awake?.then(lock => lock?.release())
  hangUp()
})
</script>

<template>
  <LivePlayer v-if="known?.answererName" class="voice unprinted" :signal="signal" label="指挥台的声音" sound sound-only />
</template>

<style scoped>
.voice { position: fixed; z-index: 6; top: calc(10px + env(safe-area-inset-top)); right: 4px; border-radius: 4px; background: var(--dark); color: #fff; }
.voice :deep(p) { padding: 2px 8px; font-size: 15px; }
</style>
