<script setup lang="ts">
import { useIntervalFn } from '@vueuse/core'
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { byItself, call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { metresText } from '@/features/matters/tracks/outing'
import { makeBell } from '@/features/monitoring/duty/sound'
import { useRemembered } from '@/ui/remembered'
import { perform, confirmAction, showSuccess } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'

/** Shows ringing, ongoing and missed calls above every page, for users who may answer a crew. */
type Row = Schemas['ListIncomingCallsRow']
const fetchWindow = () => import('./CallWindow.vue')
const CallWindow = defineAsyncComponent(fetchWindow)

const load = useLoad(() => get('/api/video-calls'))
useLive(['video-calls', 'settings'], () => void load.reload(), 50)
const calls = computed(() => load.data.value?.calls ?? [])
const answeredId = ref<string>()
const isEnlarged = ref(true)
const ignoredKeys = useRemembered<string[]>('calls.ignored', [])
const keyOf = (one: Row) => `${one.id} ${one.rungAt} ${one.missed}`
const shownCalls = computed(() => calls.value.filter(one => one.id === answeredId.value || !ignoredKeys.value.includes(keyOf(one))))

// Polls because a background tab receives no live signals. The polling keeps the user signed in only during a call that the user has answered.
useIntervalFn(() => {
  if (answeredId.value) void load.reload()
  else if (load.data.value?.enabled && (document.hidden || calls.value.some(one => !one.missed))) void byItself(() => void load.reload())
}, 10_000)

watch(() => !answeredId.value && shownCalls.value.some(one => one.rings), (rings, _, cleanUp) => {
  if (!rings) return
  void fetchWindow()
  const [bell, sign] = [makeBell(), '【视频呼叫】']
  bell.on()
  const ringTimer = setInterval(() => bell.on(), 2000)
  document.title = sign + document.title
  cleanUp(() => {
    clearInterval(ringTimer)
    bell.off()
    document.title = document.title.replace(sign, '')
  })
})

watch(calls, (now) => {
  const answeredCall = now.find(one => one.id === answeredId.value)
  if (!answeredId.value || answeredCall?.mine) return
  answeredId.value = undefined
  showSuccess(answeredCall?.answererName ? `连线已由${plainText(answeredCall.answererName)}接替` : '视频连线已结束')
})

async function answer(one: Row) {
  const takeOver = !!one.answererName && !one.mine
  if (takeOver && !await confirmAction(`${plainText(one.answererName!)}正在接听。接替后，改由您和现场通话。`, '接替')) return
  await perform(async () => {
    await call('POST', `/api/tasks/${one.taskId}/video-calls/${one.id}/answer`, { takeOver })
    answeredId.value = one.id
  })
  await load.reload()
}

function stateOf(one: Row) {
  if (one.missed) return '的视频连线无人接听'
  if (one.id === answeredId.value) return '正在和您连线'
  return one.answererName ? `正在和${plainText(one.answererName)}连线` : '请求视频连线'
}
const describePlace = ({ place, beyondFence }: Row) =>
  [plainText(place), beyondFence === null ? '' : `呼叫时${beyondFence ? `距厂区 ${metresText(beyondFence)}` : '在厂区内'}`].filter(Boolean).join('，')
</script>

<template>
  <div v-if="shownCalls.length" class="incoming no-print">
    <section v-for="one in shownCalls" :key="one.id" class="card" :class="{ rings: one.rings, large: isEnlarged && one.id === answeredId }" aria-label="视频连线">
      <p role="alert"><b>{{ plainText(one.personName) }}{{ stateOf(one) }}</b> <span class="hint">{{ shortText(one.rungAt) }}</span></p>
      <p><RouterLink :to="`/tasks/${one.taskId}`" :title="one.number">{{ plainText(one.target) }}</RouterLink></p>
      <p class="hint">{{ describePlace(one) }}</p>
      <p v-if="one.silent && !one.missed" class="hint">现场信号中断，恢复后自动重连；超过 5 分钟自动结束。</p>
      <CallWindow v-if="one.id === answeredId" :id="one.id" :task-id="one.taskId" @left="answeredId = undefined">
        <el-button @click="isEnlarged = !isEnlarged">{{ isEnlarged ? '缩小' : '放大' }}</el-button>
      </CallWindow>
      <p v-else>
        <el-button v-if="one.missed" @click="$router.push('/outings')">联络</el-button>
        <el-button v-else :type="one.answererName && !one.mine ? 'default' : 'primary'" :disabled="!!answeredId" @click="answer(one)">
          {{ one.mine ? '继续接听' : one.answererName ? '接替' : '接听' }}
        </el-button>
        <el-button @click="ignoredKeys = [...ignoredKeys.slice(-50), keyOf(one)]">{{ one.missed ? '知道了' : '忽略' }}</el-button>
      </p>
    </section>
  </div>
</template>

<style scoped>
.incoming { position: fixed; z-index: 1900; right: 0; bottom: 56px; display: grid; justify-items: end; gap: var(--gap-2); padding: var(--gap-4); }
.incoming { max-height: calc(100vh - 108px); overflow: auto; pointer-events: none; }
section { display: grid; gap: var(--gap-2); width: 380px; max-width: calc(100vw - 32px); box-shadow: var(--float); pointer-events: auto; }
.large { width: 680px; }
.rings { border: 2px solid var(--accent); }
</style>
