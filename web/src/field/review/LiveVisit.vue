<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import { ageText, streamText } from '@/features/matters/tracks/outing'
import { newId } from '@/ui/newId'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useNow } from '@/ui/useNow'
import { plainText, shortText } from '@/ui/format'
import { offset } from '../link/clock'
import Bubbles from '../site/Bubbles.vue'
import Sketch from '../site/Sketch.vue'
import Writer from '../site/Writer.vue'
import Icon from '../ui/Icon.vue'
import { useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { session } from '../vault/vault'
import Progress from '../visit/Progress.vue'
import Asked from './Asked.vue'

const id = String(useRoute().params.id)
const taskPath = `/api/tasks/${id}` as const
const load = useLoad(async () => {
  const [task, { outing }] = await Promise.all([get(taskPath), get(`${taskPath}/outing`)])
  return { task, outing }
})
const track = useLoad(() => get(`${taskPath}/track`))
useLive('tasks', () => void load.reload(), 2000)
useLive('outings', () => void track.reload(), 10_000)
const tick = useNow()
const { busy, run } = useBusy()

const tracks = computed(() => (track.data.value?.tracks ?? []).map(trail => ({ ...trail, last: trail.track.lines.flat().pop() })))

/** The link that the server last issued, which the server also logs. */
const issuedLink = ref<{ href: string, word: string }>()
const dial = (personId: string) => run(async () => {
  const { phone } = await call('POST', `${taskPath}/calls`, { id: newId(), personId })
  issuedLink.value = { href: `tel:${phone}`, word: `拨打 ${phone}` }
})
const watchStream = () => run(async () => {
  issuedLink.value = { href: (await call('POST', `${taskPath}/stream/open`)).address, word: '在视频平台打开' }
})

// The same text sent again after a failure keeps its id, and so counts as the same message.
let draft = { id: newId(), text: '' }
async function sendMessage(text: string) {
  if (draft.text !== text) draft = { id: newId(), text }
  await call('POST', `${taskPath}/messages`, draft)
  draft = { id: newId(), text: '' }
  await load.reload()
  scrollTo(0, document.body.scrollHeight)
}
</script>

<template>
  <Screen :title="plainText(load.data.value?.task.target ?? '现场')" back="/review/live">
    <template #aside><RouterLink :to="`/review/tasks/${id}`" class="plain">任务</RouterLink></template>
    <Asked v-slot="{ data: { task, outing } }" :load="load">
      <p v-if="!outing" class="note">现场动态仅对承办人、当地当班的值班人员、负责派发的人员和局领导开放。</p>
      <template v-else>
        <section class="card">
          <p>
            <b>{{ words.TaskState[task.state].word }}</b>{{ outing.times.arrivedAt ? `，${shortText(outing.times.arrivedAt)} 到达` : ''
            }}{{ outing.times.leftAt ? `，${shortText(outing.times.leftAt)} 离开` : '' }}
          </p>
          <Sketch v-if="tracks.length" :lines="tracks.flatMap(his => his.track.lines)" :fence="track.data.value?.fence"
            :places="tracks.flatMap(his => his.last ?? [])" />
          <p v-else-if="!session?.duties.includes('watchCrews')" class="hint">轨迹仅对本人、负责派发的人员和局领导开放。</p>
          <p v-else class="hint">{{ track.problem.value?.message ?? '暂无轨迹：轨迹由执法人员本人开启。' }}</p>
          <p v-for="his in tracks" :key="his.personId">
            {{ plainText(his.name) }}
            <span class="hint">
              {{ his.last ? `${ageText(his.last.at, tick + (offset ?? 0))}定位` : '暂无可信的位置' }}；{{ his.stay ? `围栏内 ${his.stay.minutes} 分钟` : '暂无围栏内的位置'
              }}；中断 {{ his.track.gaps.length }} 次，存疑 {{ his.track.doubted.length }} 处
            </span>
          </p>
          <div v-if="outing.stream" class="line">
            <span>视频 <span class="hint">{{ streamText(outing.stream) }}</span></span>
            <button type="button" class="plain" :disabled="busy" @click="watchStream">查看</button>
          </div>
          <div v-if="outing.open" class="pair">
            <button v-for="one in outing.crew" :key="one.personId" type="button" class="button" :disabled="busy" @click="dial(one.personId)">
              <Icon name="call" />{{ plainText(one.name) }}
            </button>
          </div>
          <a v-if="issuedLink" :href="issuedLink.href" :target="issuedLink.href.startsWith('http') ? '_blank' : undefined" rel="noopener noreferrer"
            class="plain">
            {{ issuedLink.word }}
          </a>
        </section>
        <Progress :task-id="id" />
        <Bubbles :messages="outing.messages" :side="outing.side" />
      </template>
    </Asked>
    <template v-if="load.data.value?.outing?.open" #actions><Writer :send="sendMessage" /></template>
  </Screen>
</template>
