<script setup lang="ts">
import { ref } from 'vue'
import { get, queryText } from '@/api/client'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import ClipView from './ClipView.vue'

/** The latest clips of a camera, or of an outlet in a period. A click plays one. */
const props = defineProps<{ of: { cameraId?: string, outletId?: string, since?: string, until?: string } }>()
const load = useLoad(() => get('/api/cameras/clips', { ...props.of, size: 10 }))
useLive('pictures', () => void load.reload())
const openClipId = ref('')
</script>

<template>
  <ul v-if="load.data.value?.total" class="unmarked gap-below" aria-label="留存录像">
    <li v-for="clip in load.data.value.items" :key="clip.id">
      <button type="button" class="as-link" :aria-expanded="openClipId === clip.id" @click="openClipId = openClipId === clip.id ? '' : clip.id">
        {{ clip.fileId ? '录像' : '未留存' }} {{ shortText(clip.fromAt) }} {{ plainText(clip.camera) }}
      </button>
      <ClipView v-if="openClipId === clip.id" :clip="clip" />
      <span v-else class="hint">{{ plainText(clip.fileId ? clip.reason : clip.remark) }}</span>
    </li>
    <li v-if="load.data.value.total > load.data.value.items.length">
      <RouterLink :to="`/cameras/clips${queryText(props.of)}`">全部 {{ load.data.value.total }} 段 ›</RouterLink>
    </li>
  </ul>
</template>

<style scoped>
li { padding: 4px 0; } button { margin-right: var(--gap-2); }
</style>
