<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import CallClips from '@/features/matters/calls/CallClips.vue'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import CrewTalk from './CrewTalk.vue'
import { lookAt } from './drawn'
import StayTable from './StayTable.vue'
import TrackMap from './TrackMap.vue'

/** 现场动态 on a task's page. Each viewing of a track is logged, so the track is fetched only on request. */
const props = defineProps<{ taskId: string, division: string, target: string }>()

const session = useSession()
const load = useLoad(() => get(`/api/tasks/${props.taskId}/outing`))
const track = useLoad(() => get(`/api/tasks/${props.taskId}/track`), false)
useLive('outings', () => void load.reload(), 2000)
useLive('tasks', () => void load.reload(), 2000)

const mapView = ref('')
const selectedId = ref<string>()
const fence = computed(() => track.data.value?.fence)
const fences = computed(() => (fence.value ? [fence.value] : []))
const sitePoints = computed(() => fences.value.map(one => ({ id: 'site', lon: one.longitude, lat: one.latitude, label: props.target })))
async function showTrack() {
  await track.reload()
  mapView.value = lookAt(track.data.value?.tracks ?? [], fence.value)
}
</script>

<template>
  <LoadState :load="load" :rows="2">
    <template #default="{ data: { outing } }">
      <p v-if="!outing" class="hint">轨迹、视频和消息仅对承办人、当地负责派发的人员和局领导开放；值班人员当班时可联络。</p>
      <template v-else>
        <p v-if="outing.points" class="in-row">
          <el-button size="small" :loading="track.loading.value" @click="showTrack">{{ track.data.value ? '更新轨迹' : '查看轨迹' }}</el-button>
          <span class="hint">{{ track.problem.value?.title ?? `${outing.points} 个位置，保存 ${outing.trackDays} 天；每次查看都记入审计。` }}</span>
        </p>
        <p v-else-if="outing.side !== 'crew' && !session.may('watchCrews')" class="hint">轨迹仅对本人、负责派发的人员和局领导开放。</p>
        <p v-else class="hint">暂无轨迹。轨迹由执法人员本人在手机上开启，保存 {{ outing.trackDays }} 天。</p>
        <TrackMap v-if="track.data.value" v-model:look="mapView" v-model:selected="selectedId" class="map" :region="division.slice(0, 6)"
          :tracks="track.data.value.tracks" :fences="fences" :points="sitePoints" />
        <StayTable :times="outing.times" :tracks="track.data.value?.tracks ?? []" :fence="fence" />
        <CrewTalk class="talk" :task-id="taskId" :outing="outing" @done="load.reload()" />
      </template>
      <CallClips :task-id="taskId" />
    </template>
  </LoadState>
</template>

<style scoped>
.map { height: 440px; margin-top: var(--gap-2); }
.talk { margin-top: var(--gap-3); }
</style>
