<script setup lang="ts">
import { onBeforeUnmount } from 'vue'
import { call } from '@/api/client'
import { useLive } from '@/ui/useLive'
import type { Signal } from '@/ui/video/connection'
import LivePlayer from '@/ui/video/LivePlayer.vue'
import { complain } from '../ui/feedback'
import { camera, hangUp, known, refresh, resume } from './videoCall'

/** Mounted on all pages while a call lasts: plays the voice from the office, tracks the call's state, and keeps the screen on. */
const props = defineProps<{ taskId: string, id: string }>()
const signal: Signal = offer => call('POST', `/api/tasks/${props.taskId}/video-calls/${props.id}/receive`, offer)

useLive('video-calls', () => void refresh(), 50)
const pollTimer = setInterval(() => void refresh(), 5000)

let wakeLock: Promise<WakeLockSentinel | undefined> | undefined
function onVisible() {
  if (document.hidden) return
  if ('wakeLock' in navigator) wakeLock = navigator.wakeLock.request('screen').catch(() => undefined)
  // Taking a photo gives the camera to another app.
  if (camera.value?.getTracks().some(track => track.readyState === 'ended')) resume().catch(complain)
}
onVisible()
document.addEventListener('visibilitychange', onVisible)

onBeforeUnmount(() => {
  clearInterval(pollTimer)
  document.removeEventListener('visibilitychange', onVisible)
  void wakeLock?.then(lock => lock?.release())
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
