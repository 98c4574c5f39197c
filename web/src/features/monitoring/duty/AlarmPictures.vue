<script setup lang="ts">
import { get } from '@/api/client'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { fullText, plainText } from '@/ui/format'

/** The pictures that the outlet's cameras took when the alarm was raised. */
const props = defineProps<{ alarm: string }>()
const load = useLoad(() => get(`/api/cameras/pictures/${props.alarm}`))
useLive('pictures', () => void load.reload())
</script>

<template>
  <ul v-if="load.data.value?.length" class="pictures" aria-label="摄像机图片">
    <li v-for="picture in load.data.value" :key="picture.id">
      <a v-if="picture.fileId" :href="`/api/files/${picture.fileId}`" target="_blank">
        <img :src="`/api/files/${picture.fileId}`" :alt="`${plainText(picture.camera)}的图片`">
      </a>
      <p v-else class="none">{{ picture.fault }}</p>
      <small>{{ plainText(picture.camera) }} {{ fullText(picture.at) }}</small>
    </li>
  </ul>
</template>

<style scoped>
.pictures { display: flex; flex-wrap: wrap; gap: var(--gap-3); margin: var(--gap-2) 0; padding: 0; list-style: none; }
li { width: 240px; max-width: 100%; color: var(--ink-2); }
img, .none { display: block; width: 100%; height: 135px; margin: 0; border-radius: var(--radius); object-fit: cover; background: var(--page); }
.none { display: grid; place-items: center; padding: var(--gap-2); text-align: center; }
</style>
