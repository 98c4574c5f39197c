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

/** Above every page of those who may answer a crew: calls that ring, run or were missed. */
type Row = Schemas['ListIncomingCallsRow']
const fetchWindow = () => import('./CallWindow.vue')
const CallWindow = defineAsyncComponent(fetchWindow)

const load = useLoad(() => get('/api/video-calls'))
useLive(['video-calls', 'settings'], () => void load.reload(), 50)
const calls = computed(() => load.data.value?.calls ?? [])
const answered = ref<string>()
const large = ref(true)
const ignored = useRemembered<string[]>('calls.ignored', [])
const keyOf = (one: Row) => `${one.id} ${one.rungAt} ${one.missed}`
const shown = computed(() => calls.value.filter(one => one.id === answered.value || !ignored.value.includes(keyOf(one))))

// A tab in the background hears no live signals. Only a call that he has answered keeps the person signed in.
useIntervalFn(() => {
  if (answered.value) void load.reload()
  else if (load.data.value?.enabled && (document.hidden || calls.value.some(one => !one.missed))) void byItself(() => void load.reload())
}, 10_000)

watch(() => !answered.value && shown.value.some(one => one.rings), (rings, _, cleanUp) => {
  if (!rings) return
  void fetchWindow()
  const [bell, sign] = [makeBell(), '【视频呼叫】']
  bell.on()
  const ringing = setInterval(() => bell.on(), 2000)
  document.title = sign + document.title
  cleanUp(() => {
    clearInterval(ringing)
    bell.off()
    document.title = document.title.replace(sign, '')
  })
})

watch(calls, (now) => {
  const own = now.find(one => one.id === answered.value)
  if (!answered.value || own?.mine) return
  answered.value = undefined
  showSuccess(own?.answererName ? `连线已由${plainText(own.answererName)}接替` : '视频连线已结束')
})

async function answer(one: Row) {
  const takeOver = !!one.answererName && !one.mine
  if (takeOver && !await confirmAction(`${plainText(one.answererName!)}正在接听。接替后，改由您和现场通话。`, '接替')) return
  await perform(async () => {
    await call('POST', `/api/tasks/${one.taskId}/video-calls/${one.id}/answer`, { takeOver })
    answered.value = one.id
  })
  await load.reload()
}

function stateOf(one: Row) {
  if (one.missed) return '的视频连线无人接听'
  if (one.id === answered.value) return '正在和您连线'
  return one.answererName ? `正在和${plainText(one.answererName)}连线` : '请求视频连线'
}
const whereOf = ({ place, beyondFence }: Row) =>
  [plainText(place), beyondFence === null ? '' : `呼叫时${beyondFence ? `距厂区 ${metresText(beyondFence)}` : '在厂区内'}`].filter(Boolean).join('，')
</script>

<template>
  <div v-if="shown.length" class="incoming no-print">
    <section v-for="one in shown" :key="one.id" class="card" :class="{ rings: one.rings, large: large && one.id === answered }" aria-label="视频连线">
      <p role="alert"><b>{{ plainText(one.personName) }}{{ stateOf(one) }}</b> <span class="hint">{{ shortText(one.rungAt) }}</span></p>
      <p><RouterLink :to="`/tasks/${one.taskId}`" :title="one.number">{{ plainText(one.target) }}</RouterLink></p>
      <p class="hint">{{ whereOf(one) }}</p>
      <p v-if="one.silent && !one.missed" class="hint">现场的信号中断了，恢复后自动接上；超过 5 分钟自动结束。</p>
      <CallWindow v-if="one.id === answered" :id="one.id" :task-id="one.taskId" @left="answered = undefined">
        <el-button @click="large = !large">{{ large ? '缩小' : '放大' }}</el-button>
      </CallWindow>
      <p v-else>
        <el-button v-if="one.missed" @click="$router.push('/outings')">去联络</el-button>
        <el-button v-else :type="one.answererName && !one.mine ? 'default' : 'primary'" :disabled="!!answered" @click="answer(one)">
          {{ one.mine ? '继续接听' : one.answererName ? '接替' : '接听' }}
        </el-button>
        <el-button @click="ignored = [...ignored.slice(-50), keyOf(one)]">{{ one.missed ? '知道了' : '忽略' }}</el-button>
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
p { margin: 0; }
</style>
