<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { get } from '@/api/client'
import { markText } from '@/features/matters/calls/marks'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { fullText, plainText } from '@/ui/format'
import { online } from '../link/link'
import { findPlace } from '../link/place'
import { write } from '../sending/letters'
import Icon from '../ui/Icon.vue'
import { useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { trips } from './trips'
import { camera, current, muted, refresh, ring, start, trouble, unanswered } from './videoCall'

const id = String(useRoute().params.id)
const back = String(useRouter().options.history.state.back ?? '/site')
const trip = computed(() => trips.value.find(one => one.id === id))
const isInCall = computed(() => current.value?.taskId === id)
const { busy, run } = useBusy()
findPlace()

const media = useLoad(() => get('/api/media'), false)
const pastCalls = useLoad(() => get(`/api/tasks/${id}/video-calls`), false)
watch(online, (linked) => { if (linked) void Promise.all([media.reload(), pastCalls.reload()]) }, { immediate: true })
useLive('video-calls', () => void pastCalls.reload())
const marks = computed(() => pastCalls.data.value?.calls.flatMap(one => [...one.marks].reverse()) ?? [])
const blockReason = computed(() => {
  if (current.value) return '您正在另一项任务上连线，请先挂断。'
  return online.value ? media.data.value?.missing : '当前离线，无法视频连线。可拨打电话；拍照和录像照常保存在手机中。'
})

const startCall = () => run(() => start(id))
</script>

<template>
  <Screen title="视频连线" :back="back">
    <template #aside>
      <a v-if="trip?.officePhone" :href="`tel:${trip.officePhone}`" class="plain" @click="write(id, { kind: 'call', text: '呼叫单位' })"><Icon name="call" />单位</a>
    </template>
    <div class="pad">
      <h2 v-if="trip">{{ plainText(trip.target) }}</h2>
      <template v-if="isInCall">
        <video :srcObject.prop="camera" autoplay muted playsinline aria-label="正在传送的画面" />
        <p v-if="trouble" class="note">{{ trouble }}</p>
        <p v-else-if="unanswered" class="note">指挥台无人接听。画面仍在传送，标记照常留存。</p>
      </template>
      <p v-else-if="blockReason" class="note">{{ blockReason }}</p>
      <p v-else>将画面和声音传至指挥台并进行通话。仅限本人开启；请先告知在场人员正在录音录像。</p>
      <p class="hint">连线时可继续填写检查记录。按“标记”，前 30 秒和后 15 秒留作证据；其余内容一天后删除。</p>
      <div v-if="marks.length" class="rows card">
        <div v-for="one in marks" :key="one.id" class="row">
          <span class="grow">
            <b>{{ fullText(one.at).slice(5) }} {{ plainText(one.personName) }}标记</b><span :class="one.fault ? 'near' : 'hint'">{{ markText(one) }}</span>
          </span>
        </div>
      </div>
    </div>
    <template #actions>
      <button v-if="!isInCall" type="button" class="button filled" :disabled="busy || !!blockReason" @click="startCall">呼叫指挥台</button>
      <template v-else>
        <button type="button" class="button" :aria-pressed="muted" @click="muted = !muted">{{ muted ? '已静音' : '静音' }}</button>
        <button v-if="unanswered" type="button" class="button filled" :disabled="busy" @click="run(() => ring(id).then(refresh))">重新呼叫</button>
        <RouterLink v-else :to="back" class="button filled">收起，继续检查</RouterLink>
      </template>
    </template>
  </Screen>
</template>

<style scoped>
video { width: 100%; max-height: 45vh; border-radius: 8px; background: #000; }
</style>
