<script setup lang="ts">
import { ref } from 'vue'

/** Plays a stored film or sound; what this browser cannot play is offered for download. */
defineProps<{ id: string, name: string, sound?: boolean }>()
const unplayable = ref(false)

// A browser without the video codec plays only the sound, and reports no error.
function checkPicture(event: Event) { unplayable.value = !(event.target as HTMLVideoElement).videoWidth }
</script>

<template>
  <p v-if="unplayable" class="hint">当前浏览器无法播放该格式，请<a :href="`/api/files/${id}`" :download="name">下载原件</a>后用播放器打开。</p>
  <audio v-else-if="sound" :src="`/api/files/${id}`" controls preload="metadata" :aria-label="name" @error="unplayable = true" />
  <video v-else :src="`/api/files/${id}`" controls playsinline preload="metadata" :aria-label="name" @error="unplayable = true"
    @loadedmetadata="checkPicture" />
</template>

<style scoped>
video { width: 100%; max-width: 640px; max-height: 360px; border-radius: var(--radius); background: var(--ink); }
</style>
