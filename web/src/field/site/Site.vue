<script lang="ts">
import { computed, ref } from 'vue'

// Outlives the page, so that going back from the messages returns to the same task.
const chosenId = ref<string>()
</script>

<script setup lang="ts">
import { metresText } from '@/features/matters/tracks/outing'
import { dueText, plainText, shortText } from '@/ui/format'
import { findPlace, here, metres } from '../link/place'
import { isRefused, lettersOf, write } from '../sending/letters'
import Icon from '../ui/Icon.vue'
import { say, useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import CallEntry from './CallEntry.vue'
import { record, recording, sketchOf } from './recorder'
import { routeOrder } from './route'
import Sketch from './Sketch.vue'
import { isDue, isOver, linked, messagesOf, refreshTrips, rules, trips } from './trips'

findPlace()
if (linked()) refreshTrips().catch(() => {})
const { busy, run } = useBusy()

const openTrips = computed(() => trips.value.filter(one => !isOver(one)))
const stops = computed(() => {
  const placedTrips = openTrips.value.flatMap(one => (isDue(one) && one.fence ? [{ ...one.fence, trip: one }] : []))
  const order = here.value ? routeOrder(here.value, placedTrips) : placedTrips
  return order.map((stop, at) => ({ trip: stop.trip, leg: here.value && metres(order[at - 1] ?? here.value, stop) }))
})
const otherTrips = computed(() => openTrips.value.filter(one => !stops.value.some(stop => stop.trip === one)))
const trip = computed(() => openTrips.value.find(one => one.id === chosenId.value) ?? openTrips.value.find(one => one.id === recording.value)
  ?? openTrips.value.find(one => one.state === 'onSite') ?? stops.value[0]?.trip ?? openTrips.value[0])

const tracking = computed(() => recording.value === trip.value?.id)
const lines = computed(() => sketchOf(trip.value!.id))
const unsentLetters = computed(() => lettersOf(trip.value!.id).filter(one => one.kind !== 'track'))
const lastMessage = computed(() => messagesOf(trip.value!.id).slice(-1)[0])
const leftAt = computed(() => unsentLetters.value.filter(one => one.kind === 'leaving' && !isRefused(one)).pop()?.at
  ?? messagesOf(trip.value!.id).filter(one => one.kind === 'leaving').pop()?.writtenAt)
const positionText = computed(() => {
  const fence = trip.value?.fence
  if (!fence) return '检查对象无坐标'
  if (!here.value) return '尚未定位：请允许使用位置，并移至开阔处'
  const beyond = metres(here.value, fence) - fence.metres
  return `${beyond <= 0 ? '在厂区围栏内' : `距围栏 ${metresText(beyond)}`}，定位误差 ${Math.round(here.value.accuracy)} 米`
})

const leave = () => run(async () => {
  if (!confirm('确认登记离开现场？将记入任务的办理记录。')) return
  await write(trip.value!.id, { kind: 'leaving', text: '离开现场' })
  say('已记录离开时间')
})
function chooseTrip(id: string) {
  chosenId.value = id
  scrollTo(0, 0)
}
</script>

<template>
  <Screen>
    <div v-if="!trip" class="pad"><h2>现场</h2><p class="hint">{{ rules ? '暂无派发给您的任务。轨迹仅在任务期间记录。' : '联网获取任务后即可离线使用。' }}</p></div>
    <div v-else class="pad">
      <section class="card">
        <h2>{{ plainText(trip.target) }}</h2>
        <p>{{ positionText }}</p>
        <Sketch :lines="lines" :fence="trip.fence" :places="here ? [here] : []" />
        <p v-if="tracking" class="good" role="status"><b>正在记录轨迹</b>{{ lines.length > 1 ? `，中断 ${lines.length - 1} 次` : '' }}</p>
        <p class="hint">{{ tracking ? '锁屏或切换至其他应用时不记录，轨迹将中断。' : `由您开启。仅您、负责派发的人员和局领导可查看，${rules?.trackDays} 天后删除。` }}</p>
        <div class="pair">
          <button type="button" class="button" :disabled="busy" @click="leave">离开现场</button>
          <button type="button" class="button filled" :disabled="busy"
            @click="run(() => record(tracking ? undefined : trip!.id))">{{ tracking ? '关闭轨迹' : '开启轨迹' }}</button>
        </div>
        <p v-if="leftAt" class="hint">{{ shortText(leftAt) }} 离开现场</p>
      </section>

      <div class="rows card">
        <RouterLink :to="`/site/${trip.id}/messages`" class="row">
          <Icon name="message" />
          <span class="grow">
            <b>消息和电话</b>
            <span v-if="unsentLetters.some(isRefused)" class="bad">有消息发送失败</span>
            <span v-else-if="unsentLetters.length" class="near">{{ unsentLetters.length }} 条待发</span>
            <span v-else class="hint one">{{ lastMessage ? plainText(`${lastMessage.personName}：${lastMessage.text}`) : '暂无消息' }}</span>
          </span>
          <Icon name="next" />
        </RouterLink>
        <CallEntry :task-id="trip.id" />
        <RouterLink v-if="trip.fence" :to="`/site/${trip.id}/near`" class="row">
          <Icon name="place" />
          <span class="grow"><b>附近</b><span class="hint">{{ trip.tasks.length }} 项任务可顺路，{{ trip.sources.length }} 家企业</span></span>
          <Icon name="next" />
        </RouterLink>
      </div>

      <template v-if="openTrips.length > 1">
        <template v-if="stops.length">
          <h3>今天的顺序</h3>
          <p class="hint">{{ here ? `从此处出发共 ${metresText(stops.reduce((sum, stop) => sum + stop.leg!, 0))}。按直线距离排序，不考虑道路和期限。` : '定位后按远近排列。' }}</p>
          <div class="rows card">
            <button v-for="({ trip: one, leg }, at) in stops" :key="one.id" type="button" class="row" :aria-current="one === trip" @click="chooseTrip(one.id)">
              <b>{{ at + 1 }}</b>
              <span class="grow"><b>{{ plainText(one.target) }}</b><span v-if="one.dueAt" class="hint">期限 {{ dueText(one.dueAt) }}</span></span>
              <span v-if="leg !== undefined">{{ metresText(leg) }}</span>
            </button>
          </div>
        </template>
        <div v-if="otherTrips.length" class="rows card">
          <button v-for="one in otherTrips" :key="one.id" type="button" class="row" :aria-current="one === trip" @click="chooseTrip(one.id)">
            <span class="grow">
              <b>{{ plainText(one.target) }}</b><span class="hint">{{ one.endsAt ? '已反馈，返程中' : isDue(one) ? '无坐标，不排入顺序' : `安排在 ${one.visitOn}` }}</span>
            </span>
          </button>
        </div>
      </template>
    </div>
  </Screen>
</template>

<style scoped>
.one { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.row[aria-current="true"] { background: var(--accent-soft); }
.rows { overflow: hidden; }
</style>
