<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import PlaceCard from '@/features/matters/command/PlaceCard.vue'
import TaskBoard from '@/features/matters/command/TaskBoard.vue'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import type { MapPoint } from '@/ui/map/points'
import { regionsOf } from '@/ui/map/regions'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useNow } from '@/ui/useNow'
import { plainText, toMillis } from '@/ui/format'
import CrewTalk from './CrewTalk.vue'
import { lookAt } from './drawn'
import { placeText } from './outing'
import StayTable from './StayTable.vue'
import TrackMap from './TrackMap.vue'

const mayWatch = useSession().may('watchCrews')

// Ages are calculated from the server's clock, regardless of this machine's clock.
const load = useLoad(async () => {
  const answer = await get('/api/outings')
  return { ...answer, ahead: toMillis(answer.now) - Date.now() }
})
const tick = useNow()
const now = computed(() => Math.max(tick.value + (load.data.value?.ahead ?? 0), toMillis(load.data.value?.now ?? 0)))
const outings = computed(() => load.data.value?.outings ?? [])

const board = useLoad(() => get('/api/command/board'))
useLive('tasks', () => void board.reload(), 3000)
const waitingTasks = computed(() => board.data.value?.tasks ?? [])
const regions = useLoad(() => regionsOf(load.data.value!.region), false)
watch(() => load.data.value?.region, () => regions.reload())

const chosenId = ref('')
const chosenOuting = computed(() => outings.value.find(one => one.id === chosenId.value))
const talk = useLoad(async () => (chosenOuting.value ? (await get(`/api/tasks/${chosenId.value}/outing`)).outing : null), false)
const track = useLoad(async () => (chosenOuting.value && mayWatch ? await get(`/api/tasks/${chosenId.value}/track`) : null), false)
const tracks = computed(() => track.data.value?.tracks ?? [])
useLive('outings', () => void talk.reload(), 1000)
// Each viewing of positions is recorded in the audit log.
useLive(['outings', 'tasks'], () => void Promise.all([load.reload(), track.reload()]), 10_000)

const mapView = ref('')
const selectedId = ref<string>()
watch(selectedId, id => { chosenId.value = [...outings.value, ...waitingTasks.value].find(one => id?.startsWith(one.id))?.id ?? chosenId.value })
watch(chosenId, id => { if (waitingTasks.value.some(one => one.id === id)) selectedId.value = id })
watch(() => chosenOuting.value?.id, async () => {
  talk.data.value = track.data.value = undefined
  await Promise.all([talk.reload(), track.reload()])
  mapView.value = lookAt(tracks.value, chosenOuting.value?.fence) || mapView.value
})

const fences = computed(() => outings.value.flatMap(one => one.fence ?? []))
const crewPoints = computed(() => outings.value.flatMap((one): MapPoint[] => [
  ...one.fence ? [{ id: one.id, lon: one.fence.longitude, lat: one.fence.latitude, label: one.target, ...words.TaskState[one.state] }] : [],
  ...one.crew.flatMap(({ personId, name, last }) => (last
    ? [{
        id: `${one.id} ${personId}`, lon: last.point.longitude, lat: last.point.latitude, label: name, sign: name[0], word: placeText(last, now.value),
        tone: last.doubt ? 'near' as const : now.value - toMillis(last.point.at) > load.data.value!.gapSeconds * 1000 ? 'paused' as const : 'good' as const,
      }]
    : [])),
]))
const points = computed((): MapPoint[] => [
  ...crewPoints.value,
  ...waitingTasks.value.flatMap(({ id, target, site, state }) => (site
    ? [{ id, lon: site.longitude, lat: site.latitude, label: target, sign: '派', ...words.TaskState[state] }]
    : [])),
  // The program does not know the position of somebody who has no task.
  ...(board.data.value?.units ?? []).flatMap(({ id, name, division, free }) => {
    const middle = regions.data.value?.find(region => region.code === division)?.middle
    const word = `${free.length} 人可派，显示在辖区中心`
    return middle ? [{ id, lon: middle[0], lat: middle[1], label: name, sign: '闲', word, tone: 'accent' as const }] : []
  }),
])
</script>

<template>
  <LoadState :load="load" :rows="14">
    <template #default="{ data }">
      <div class="duty-map">
        <TaskBoard v-model="chosenId" :load="board" @moved="board.reload(); load.reload()" />
        <TrackMap v-model:selected="selectedId" v-model:look="mapView" class="picture" :region="data.region" :tracks="tracks" :fences="fences"
          :points="points" />
        <aside class="card side" aria-label="在外的执法人员">
          <PageTitle><small class="hint">{{ data.count }} 项任务{{ data.count > outings.length ? `，只列出 ${outings.length} 项` : '' }}</small></PageTitle>
          <p v-if="mayWatch" class="hint">本人开启轨迹且手机端在前台运行时才显示位置。查看位置和轨迹记入审计。</p>
          <p v-else class="hint">图中为任务地点。当班时可向执法人员发送消息、拨打电话；人员位置仅对负责派发的人员和局领导开放。</p>
          <p v-if="!outings.length" class="hint">当前无人员在现场，今日也无检查安排。</p>
          <section v-for="one in outings" :key="one.id" :class="{ chosen: one === chosenOuting }">
            <button class="plain-button" type="button" :aria-expanded="one === chosenOuting" @click="chosenId = one === chosenOuting ? '' : one.id">
              <span class="head"><b>{{ plainText(one.target) }}</b><StateTag v-bind="words.TaskState[one.state]" /></span>
              <span v-for="member in one.crew" :key="member.personId">
                {{ plainText(member.name) }} <span v-if="mayWatch" class="hint">{{ placeText(member.last, now) }}</span>
              </span>
              <template v-if="one !== chosenOuting">
                <span v-if="one.stream">视频 <StateTag v-bind="words.StreamState[one.stream.state]" /></span>
                <span v-if="one.lastMessage" class="hint last">{{ plainText(`${one.lastMessage.personName}：${one.lastMessage.text}`) }}</span>
              </template>
            </button>
            <div v-if="one === chosenOuting" class="more">
              <p v-if="one.withheld" class="hint">{{ one.number }}：执法人员到达现场后方可打开任务。</p>
              <RouterLink v-else :to="`/tasks/${one.id}`">{{ one.number }} ›</RouterLink>
              <p v-if="talk.problem.value ?? track.problem.value" role="alert">{{ (talk.problem.value ?? track.problem.value)?.title }}</p>
              <template v-if="talk.data.value">
                <StayTable v-if="mayWatch" :times="talk.data.value.times" :tracks="tracks" :fence="one.fence" />
                <CrewTalk class="talk" :task-id="one.id" :outing="talk.data.value" @done="talk.reload()" />
              </template>
              <PlaceCard v-if="!one.withheld" class="talk" :task-id="one.id" />
            </div>
          </section>
        </aside>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.duty-map { display: flex; gap: var(--gap-3); height: calc(100vh - 166px); min-height: 460px; }
.picture { flex: 1; min-width: 0; }
.side { flex: none; width: 410px; overflow-y: auto; }
section { margin-top: var(--gap-2); border: 1px solid var(--line); border-radius: var(--radius); } section.chosen { border-color: var(--accent); }
section > button { display: flex; flex-direction: column; gap: 2px; width: 100%; padding: var(--gap-2) var(--gap-3); }
.head { display: flex; align-items: baseline; justify-content: space-between; gap: var(--gap-2); width: 100%; }
.last { max-width: 100%; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.more { padding: 0 var(--gap-3) var(--gap-3); } .talk { margin-top: var(--gap-3); }
@media (max-width: 1200px) { .duty-map { flex-direction: column; height: auto; } .picture { flex: none; height: 420px; } .side { width: auto; } }
</style>
