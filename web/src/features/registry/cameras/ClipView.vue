<script setup lang="ts">
import type { RowOf } from '@/api/served'
import MediaPlayer from '@/ui/MediaPlayer.vue'
import { fullText, plainText, sizeText } from '@/ui/format'

defineProps<{ clip: RowOf<'/api/cameras/clips'> }>()
</script>

<template>
  <div class="clip-view">
    <MediaPlayer v-if="clip.fileId" :id="clip.fileId" :key="clip.fileId" :name="`${plainText(clip.camera)}.mp4`" />
    <p>{{ fullText(clip.fromAt) }} 至 {{ fullText(clip.toAt).slice(11) }}（服务器时间）· {{ plainText(clip.askedBy) }}：{{ plainText(clip.reason) }}</p>
    <p v-if="clip.remark">{{ clip.remark }}</p>
    <p v-if="clip.fileId" class="hint">
      <a :href="`/api/files/${clip.fileId}`" :download="`${plainText(clip.camera)}.mp4`">下载原件</a> {{ sizeText(clip.size) }} · SHA-256 {{ clip.sha256 }}
    </p>
  </div>
</template>

<style scoped>
.clip-view { display: grid; gap: var(--gap-2); margin: var(--gap-2) 0; overflow-wrap: anywhere; }
</style>
