<script setup lang="ts">
import { useIntervalFn } from '@vueuse/core'
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import { perform, confirmAction } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { clockText, type Pin } from './pins'
import SpotPicture from './SpotPicture.vue'

type Run = Schemas['ShowRunView']
type Spot = Schemas['ShowRunSpot']

const id = usePage().param('id')
const load = useLoad(() => get(`/api/scene-runs/${id}/play`))
const run = load.data
usePage(() => run.value?.run.title)
const isOver = computed(() => run.value?.run.state === 'finished')
const chosenPlace = ref<number>()
const spot = computed(() => run.value?.spots.find(one => one.place === chosenPlace.value))
const asked = ref<HTMLElement>()
// On a phone the question is below the picture, so it is scrolled into view.
watch(chosenPlace, () => asked.value?.scrollIntoView({ block: 'nearest' }), { flush: 'post' })
const foundCount = computed(() => run.value?.spots.filter(one => one.kind === 'fault' && one.found).length ?? 0)

const lookOf = (one: Spot): Pin['look'] => (one.key ? (one.given === one.key.solution ? 'right' : 'wrong') : one.given === null ? 'open' : 'answered')
const pins = computed(() => (run.value?.spots ?? []).map(one => ({ ...one, look: lookOf(one) })))
const statusWord = (one: Spot) => (!one.found ? '未找到' : one.given === null ? '未答' : { open: '', answered: '已答', right: '答对', wrong: '答错' }[lookOf(one)])

// Steps are sent one at a time, because each needs the version that the previous step returned.
let stepQueue = Promise.resolve()
function queueStep(send: (version: number) => Promise<Run>) {
  stepQueue = stepQueue.then(async () => {
    if (isOver.value) return
    const next = await perform(() => send(run.value!.version))
    if (next) load.data.value = next
    else await load.reload()
  })
  return stepQueue
}
const answer = (place: number, option: number) => queueStep(version => call('POST', `/api/scene-runs/${id}/answer`, { version, place, option }))
const finish = () => queueStep(version => call('POST', `/api/scene-runs/${id}/finish`, { version }))
async function sendPoint(at: Schemas['ScenePoint']) {
  const known = new Set(run.value!.spots.map(one => one.place))
  await queueStep(version => call('POST', `/api/scene-runs/${id}/point`, { version, ...at }))
  chosenPlace.value = run.value!.spots.find(one => !known.has(one.place))?.place ?? chosenPlace.value
}
async function confirmFinish() {
  const unfinished = [[run.value!.faults - foundCount.value, '处问题未找到'], [run.value!.spots.filter(one => one.given === null).length, '道题未作答']] as const
  const warning = unfinished.filter(([count]) => count).map(([count, what]) => `还有${count}${what}`).join('，')
  if (!warning || await confirmAction(`${warning}。结束后无法修改。`, '结束')) await finish()
}

// The server says how long is left; this machine's clock only counts down from there.
const secondsLeft = ref(0)
let [endsAt, isTimeUp] = [Infinity, false]
watch(run, now => { [endsAt, secondsLeft.value] = [Date.now() + now!.secondsLeft * 1000, now!.secondsLeft] })
useIntervalFn(() => {
  if (!run.value || isOver.value || isTimeUp) return
  secondsLeft.value = Math.max(0, (endsAt - Date.now()) / 1000)
  isTimeUp = secondsLeft.value === 0
  if (isTimeUp) void finish()
}, 1000)
</script>

<template>
  <LoadState v-slot="{ data }" :load="load">
    <header class="card">
      <div class="name"><h1>{{ plainText(data.run.title) }}</h1><p class="hint">{{ data.brief }}</p></div>
      <p class="figure"><span>找到问题</span><b>{{ foundCount }} / {{ data.faults }}</b></p>
      <template v-if="isOver">
        <p class="figure"><span>用时</span><b>{{ clockText(data.run.seconds ?? 0) }}</b></p>
        <p class="figure score"><span>{{ data.run.counts ? '得分' : '练习得分' }}</span><b>{{ data.run.score }}</b></p>
        <RouterLink to="/scenes">其他场景</RouterLink>
      </template>
      <template v-else>
        <p class="figure"><span>剩余误点次数</span><b aria-live="polite">{{ data.missesLeft }} 次</b></p>
        <p class="figure" :class="{ short: secondsLeft < 60 }"><span>剩余时间</span><b>{{ clockText(secondsLeft) }}</b></p>
        <el-button type="primary" @click="confirmFinish">结束实训</el-button>
      </template>
    </header>
    <div class="play">
      <SpotPicture :at="`/api/scene-runs/${id}`" :pictures="data.pictures" :pins="pins" :misses="data.misses" :chosen="chosenPlace"
        :aiming="!isOver && data.missesLeft > 0 && foundCount < data.faults" @point="sendPoint" @choose="place => { chosenPlace = place }" />
      <aside ref="asked" class="card">
        <template v-if="spot">
          <h2>{{ spot.place + 1 }}. {{ plainText(spot.name) }} <StateTag v-bind="words.HotSpotKind[spot.kind]" /></h2>
          <p class="gap-around">{{ plainText(spot.question) }}</p>
          <button v-for="(option, at) in spot.options" :key="at" type="button" class="option" :disabled="isOver" :aria-pressed="spot.given === at"
            :class="{ right: spot.key?.solution === at, wrong: spot.key && spot.given === at && spot.key.solution !== at }" @click="answer(spot.place, at)">
            {{ plainText(option) }}<b v-if="spot.key?.solution === at">正确答案</b><b v-else-if="spot.given === at">{{ isOver ? '您的选择' : '已选' }}</b>
          </button>
          <p v-if="spot.key?.explanation" class="why">{{ spot.key.explanation }}</p>
        </template>
        <p v-else-if="isOver">点击图上的编号或下方任一项，查看答案和解析。</p>
        <p v-else>点击带编号的位置答题。图中另有 {{ data.faults }} 处未标出的问题，发现后请点击。答案在结束后公布。</p>
      </aside>
    </div>
    <ol class="card">
      <li v-for="one in data.spots" :key="one.place" class="in-row to-ends">
        <button type="button" class="as-link" @click="chosenPlace = one.place">{{ one.place + 1 }}. {{ plainText(one.name) }}</button>
        <StateTag :word="statusWord(one)" :tone="({ open: 'blue', answered: 'plain', right: 'good', wrong: 'bad' } as const)[lookOf(one)]" />
      </li>
    </ol>
  </LoadState>
</template>

<style scoped>
header { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2) var(--gap-6); padding: var(--gap-2) var(--gap-4); }
.name { flex: 1 1 300px; }
.figure { display: grid; color: var(--ink-2); font-size: 13px; }
.figure b { color: var(--ink); font-size: var(--text-title); font-variant-numeric: tabular-nums; }
.score b { color: var(--accent); }
.short b { color: var(--overdue-text); }
.play { display: flex; flex-wrap: wrap; align-items: flex-start; gap: var(--gap-3); margin: var(--gap-3) 0 var(--gap-1); }
.play > :first-child { flex: 20 1 600px; }
aside { flex: 1 1 270px; min-width: 0; overflow-wrap: anywhere; }
.option { display: block; width: 100%; margin-top: var(--gap-2); padding: var(--gap-2) var(--gap-3); text-align: left; color: var(--ink); font: inherit; }
.option { border: 1px solid var(--el-border-color); border-radius: var(--radius); background: var(--surface); }
.option:enabled { cursor: pointer; }
.option b { margin-left: var(--gap-2); font-size: 12px; white-space: nowrap; }
.option:enabled:hover, .option[aria-pressed='true'], .option.right { border-color: var(--accent); }
.option[aria-pressed='true'], .option.right { background: var(--accent-soft); }
.option.wrong { border-color: var(--overdue); background: #fbeeec; }
.why { margin-top: var(--gap-3); padding-left: var(--gap-3); border-left: 3px solid var(--accent); color: var(--ink-2); white-space: pre-wrap; }
ol { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(330px, 100%), 1fr)); gap: var(--gap-2) var(--gap-6); margin: 0; list-style: none; }
li button { text-align: left; }
</style>
