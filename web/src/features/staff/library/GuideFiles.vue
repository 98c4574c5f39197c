<script setup lang="ts">
import { reactive } from 'vue'
import type { Schemas } from '@/api/served'
import { plainText, sizeText } from '@/ui/format'

/** Plays videos and shows pictures. Every file can be downloaded. */
defineProps<{ files: readonly Schemas['GuideFile'][], /** Address of the thing that encloses them. */ at: string }>()
const unplayable = reactive(new Set<string>())
</script>

<template>
  <div v-for="file in files" :key="file.id" class="file">
    <video v-if="file.type.startsWith('video/') && !unplayable.has(file.id)" :src="`${at}/files/${file.id}`" controls playsinline preload="metadata"
      :aria-label="file.name" @error="unplayable.add(file.id)" />
    <img v-else-if="['image/jpeg', 'image/png'].includes(file.type)" :src="`${at}/files/${file.id}`" :alt="file.name">
    <a :href="`${at}/files/${file.id}`" :download="file.name">{{ plainText(file.name) }}（{{ sizeText(file.size) }}）</a>
    <span v-if="unplayable.has(file.id)" class="hint">当前浏览器无法播放，请下载后用播放器打开。</span>
  </div>
</template>

<style scoped>
.file { display: grid; gap: 4px; justify-items: start; padding: 4px 0; overflow-wrap: anywhere; }
video { width: 100%; max-width: 560px; max-height: 320px; border-radius: var(--radius); background: var(--ink); }
img { max-width: 100%; max-height: 320px; }
</style>
