<script setup lang="ts">
import { ref } from 'vue'
import MediaPlayer from '@/ui/MediaPlayer.vue'
import { isFilm } from './photo'
import type { RecordFileView } from './record'

/** Shows the marked copy of a photo, or a player for a video. */
const props = defineProps<{ photo: RecordFileView['photos'][number] }>()
const playsAsVideo = ref(isFilm(props.photo.name))
const isUndecodable = ref(false)

// Without a marked copy the original is shown. If the browser cannot display it as an image, it may still play as a video, whatever its file name.
function onImageError() {
  if (props.photo.shownFileId !== props.photo.fileId) return
  if (/\.(hei[cf]|tiff?)$/i.test(props.photo.name)) isUndecodable.value = true
  else playsAsVideo.value = true
}
</script>

<template>
  <MediaPlayer v-if="playsAsVideo" :id="photo.fileId" :name="photo.name" />
  <template v-else>
    <p v-if="isUndecodable" class="hint" role="status">服务器无法解码该格式的照片，无法预览。原件已完整保存，请下载后查看。</p>
    <a v-else :href="`/api/files/${photo.shownFileId}`" target="_blank">
      <img :src="`/api/files/${photo.shownFileId}`" :alt="photo.subject" loading="lazy" @error="onImageError">
    </a>
    <a :href="`/api/files/${photo.fileId}`" :download="photo.name" class="no-print small-text">下载原件</a>
  </template>
</template>

<style scoped>
img { display: block; width: 100%; height: 150px; object-fit: contain; border-radius: var(--radius); background: var(--page); }
</style>
