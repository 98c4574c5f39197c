<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import ActionDialog from '@/ui/ActionDialog.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform, confirmAction } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import SpotForm from './SpotForm.vue'
import SpotPicture from './SpotPicture.vue'

type Spot = Schemas['HotSpot']

const id = usePage().param('id')
const page = ref<{ reload: () => Promise<void> }>()
const load = useLoad(() => get(`/api/scenes/${id}/spots`))
useLive('scenes', () => void load.reload())
const spots = computed(() => load.data.value?.spots ?? [])
const pins = computed(() => spots.value.map((spot, place) => ({ ...spot, place, look: spot.kind === 'fault' ? 'wrong' as const : 'open' as const })))
const [isEditOpen, editedSpot, place, movingIndex] = [ref(false), ref<Spot>(), ref(0), ref<number>()]

async function saveSpots(next: Spot[], pictures = load.data.value!.pictures) {
  try { await call('POST', `/api/scenes/${id}/place-spots`, { version: load.data.value!.version, pictures, spots: next }) }
  finally { await Promise.all([load.reload(), page.value?.reload()]) }
}
const withSpot = (at: number, spot: Spot) => [...spots.value.slice(0, at), spot, ...spots.value.slice(at + 1)]

function edit(at: number, spot = spots.value[at]!) {
  [place.value, editedSpot.value, isEditOpen.value] = [at, { ...spot, options: [...spot.options] }, true]
}
async function placeSpot(at: Schemas['ScenePoint'], aspectRatio: number) {
  const movedIndex = movingIndex.value
  movingIndex.value = undefined
  if (movedIndex !== undefined) return void await perform(() => saveSpots(withSpot(movedIndex, { ...spots.value[movedIndex]!, at })))
  const height = Math.min(1, Math.round(12 * aspectRatio) / 100)
  edit(spots.value.length, { at, width: 0.12, height, kind: 'process', name: '', question: '', options: ['', '', ''], solution: -1, explanation: '' })
}
async function removeSpot(at: number) {
  if (await confirmAction(`删除热点“${spots.value[at]!.name}”及其题目？`, '删除')) await perform(() => saveSpots(spots.value.filter((_, each) => each !== at)))
}
async function removePicture(picture: string) {
  if (await confirmAction('删除该照片及其热点？', '移除'))
    await perform(() => saveSpots(spots.value.filter(spot => spot.at.picture !== picture), load.data.value!.pictures.filter(each => each !== picture)))
}
</script>

<template>
  <div>
    <WorkflowPage ref="page" v-slot="{ thing }" :path="`/api/scenes/${id}`" topic="scenes" :title="one => one.title" :subtitle="one => one.maker"
      :state="one => words.SceneState[one.state]" :beside="['placeSpots']" :looks="{ publish: { primary: true } }"
      :facts="one => [['限时', `${one.minutes} 分钟`], ['情景', one.brief]]" :initial="({ title, brief, minutes }) => ({ title, brief, minutes })">
      <LoadState v-slot="{ data }" :load="load">
        <p class="muted gap-around" role="status">
          {{ thing.state !== 'draft' ? '已发布；如需修改，请先撤回为草稿。'
            : movingIndex === undefined ? '点击照片即可在相应位置添加热点。' : `请在照片上点选第${movingIndex + 1}个热点的新位置。` }}
        </p>
        <SpotPicture v-slot="{ picture }" :at="`/api/scenes/${id}`" :pictures="data.pictures" :pins="pins" :chosen="movingIndex"
          :aiming="thing.state === 'draft'"
          @point="placeSpot" @choose="at => thing.state === 'draft' && edit(at)">
          <button v-if="thing.state === 'draft' && data.pictures.length > 1" type="button" class="as-link" @click="removePicture(picture)">删除该照片</button>
        </SpotPicture>
        <p v-for="(spot, at) in spots" :key="at" class="line">
          <StateTag v-bind="words.HotSpotKind[spot.kind]" />
          <span><b>{{ at + 1 }}. {{ plainText(spot.name) }}</b> {{ plainText(`${spot.question} 答：${spot.options[spot.solution]}`) }}</span>
          <template v-if="thing.state === 'draft'">
            <button type="button" class="as-link" @click="edit(at)">修改</button>
            <button type="button" class="as-link" @click="movingIndex = at">换位置</button>
            <button type="button" class="as-link" @click="removeSpot(at)">删除</button>
          </template>
        </p>
      </LoadState>
    </WorkflowPage>
    <ActionDialog v-if="editedSpot" v-model="editedSpot" v-model:open="isEditOpen" :title="`第${place + 1}个热点`" verb="保存"
      :save="() => saveSpots(withSpot(place, editedSpot!))">
      <SpotForm v-model="editedSpot" />
    </ActionDialog>
  </div>
</template>

<style scoped>
.line { display: flex; align-items: baseline; gap: var(--gap-3); padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
.line > * { flex: none; }
.line > :nth-child(2) { flex: 1; min-width: 0; overflow-wrap: anywhere; }
</style>
