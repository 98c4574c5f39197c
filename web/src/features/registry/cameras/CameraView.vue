<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, getAll } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import RequestButton from '@/ui/RequestButton.vue'
import { useBusy } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import LivePlayer from '@/ui/video/LivePlayer.vue'
import MediaMissing from '@/ui/video/MediaMissing.vue'
import { isoText, plainText, shortText, type Instant } from '@/ui/format'
import CameraActs from './CameraActs.vue'
import ClipLines from './ClipLines.vue'

/** One camera: its live picture, its condition and its clips. `about` is the time that the form for a clip starts from. */
const props = defineProps<{ camera: RowOf<'/api/cameras'>, about?: Instant | null }>()
const load = useLoad(() => getAll('/api/cameras', { enterpriseId: props.camera.enterpriseId }))
useLive('sources', () => void load.reload())
const row = computed(() => load.data.value?.find(each => each.id === props.camera.id) ?? props.camera)
const snapshot = ref<{ picture: string, at: string }>()
const { busy: isTaking, run } = useBusy()
const clipStart = ref<string>()

async function takePicture() {
  snapshot.value = await run(() => call('POST', `/api/cameras/${props.camera.id}/picture`))
}
</script>

<template>
  <div class="in-column">
    <p>
      <StateTag v-bind="words.CameraCondition[row.condition]" />
      <RouterLink :to="`/sources/${row.enterpriseId}?part=entries`" class="firm">{{ plainText(row.enterpriseName) }}</RouterLink>
      <span class="hint">{{ row.outlet }} {{ row.records ? row.recording : '未开启录像' }}</span>
    </p>
    <p v-if="row.detail">{{ row.since ? `${shortText(row.since)} 起：` : '' }}{{ row.detail }}。</p>
    <p v-if="row.note" class="hint">{{ plainText(row.note) }}</p>
    <MediaMissing>
      <LivePlayer v-if="row.address" :key="row.stamp" :label="`${plainText(row.name)}的实时画面`"
        :signal="offer => call('POST', `/api/cameras/${camera.id}/watch`, offer)" />
    </MediaMissing>
    <div>
      <el-button size="small" :loading="isTaking" @click="takePicture">查看当前图片</el-button>
      <RequestButton v-if="row.records" :path="`/api/cameras/${camera.id}/clips`" word="留存一段录像" verb="留存" permission="standDuty" size="small"
        next="从循环录像中截取，作为证据保存，不能删除。" :initial="() => ({ from: clipStart, minutes: 2 })" @open="clipStart = isoText(about ?? Date.now() - 120_000)" />
    </div>
    <figure v-if="snapshot">
      <img :src="snapshot.picture" :alt="`${plainText(row.name)}的图片`"><figcaption class="hint">{{ shortText(snapshot.at) }} 的图片，未留存</figcaption>
    </figure>
    <CameraActs :cameras="[row]" @done="load.reload()" />
    <ClipLines :of="{ cameraId: camera.id }" />
  </div>
</template>

<style scoped>
.firm { margin: 0 var(--gap-2); }
img { width: 100%; border-radius: var(--radius); }
</style>
