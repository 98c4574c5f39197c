<script setup lang="ts">
import { computed, onMounted } from 'vue'
import { readClock } from '@/ui/clock'
import { DAY, dateText, dayText, shortNumber, shortText, toMillis, unitText } from '@/ui/format'
import FoundButton from '../found/FoundButton.vue'
import Sightings from '../found/Sightings.vue'
import { refreshArea } from '../found/surroundings'
import { now } from '../link/clock'
import { online, signedOut } from '../link/link'
import { distanceText, findPlace, here, metres } from '../link/place'
import { isEnded, notebooks } from '../sending/held'
import { nameOf } from '../sending/names'
import Directions from '../ui/Directions.vue'
import PapersRow from '../serve/PapersRow.vue'
import Icon from '../ui/Icon.vue'
import { say, useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import Curve from './Curve.vue'
import { pack, refreshPack, type Job } from './pack'
import { headline, seriesOf } from './sights'

/** Shows the officer where to go next: inspections already begun, then the nearest task due today, then the other tasks by deadline. */
const { busy, run } = useBusy()
onMounted(() => {
  findPlace()
  if (online.value && !signedOut.value && pack.value && now() - toMillis(pack.value.madeAt) > 5000) refreshPack().catch(() => {})
})

const update = () => run(() => refreshPack().then(refreshArea).then(() => say('任务和资料已更新')))

const today = dateText(now())
const openNotebooks = computed(() => notebooks.value.filter(row => !isEnded(row) && !row.found))
// A task that came back for rework after its notebook was filed is open again.
const isDone = (job: Job) => notebooks.value.some(row => row.taskId === job.id && row.closed && !row.abandoned
  && (!row.receipt || toMillis(row.receipt.at) > toMillis(pack.value!.madeAt)))
const jobs = computed(() => (pack.value?.tasks ?? []).filter(job => !isDone(job) && !notebooks.value.some(row => row.taskId === job.id && !isEnded(row))))
const distanceTo = ({ longitude, latitude }: Job) => here.value && longitude !== null && latitude !== null ? metres(here.value, { longitude, latitude })
  : undefined
const dueJobs = computed(() => jobs.value.filter(job => job.visitOn <= today && !job.recused))
const firstJob = computed(() => openNotebooks.value.length > 0 ? undefined
  : [...dueJobs.value].sort((one, other) => (distanceTo(one) ?? 1e9) - (distanceTo(other) ?? 1e9))[0] ?? jobs.value.find(job => !job.recused))
const series = computed(() => firstJob.value && seriesOf(firstJob.value)[0])
const otherJobs = computed(() => {
  const moment = now()
  return jobs.value.filter(job => job !== firstJob.value).map(job => ({ job, clock: readClock(job.dueAt, moment), about: describeJob(job) }))
})
const tones: Record<string, string> = { 'in-time': 'good', near: 'near', overdue: 'bad' }
const describeJob = (job: Job) => [
  job.recused && `${job.recused}回避，待改派`,
  job.visitOn > today ? `${dayText(job.visitOn)}检查` : '', job.outer, distanceTo(job) === undefined ? job.number : distanceText(distanceTo(job)!),
]
  .filter(Boolean).join('，')
</script>

<template>
  <Screen>
    <div class="pad">
      <div class="line">
        <h2>{{ !pack ? '任务' : dueJobs.length + openNotebooks.length ? `今天 ${dueJobs.length + openNotebooks.length} 件` : '今日暂无任务' }}</h2>
        <button v-if="online" type="button" class="plain" :disabled="busy" @click="update">更新</button>
      </div>
      <RouterLink v-if="online && signedOut" to="/outbox" class="note">登录已过期，任务未更新。点击此处重新登录。</RouterLink>
      <p v-if="!pack" class="hint">{{ online ? '正在下载任务和资料…' : '任务尚未下载。请联网后打开本应用。' }}</p>

      <Sightings open />
      <div v-for="row in openNotebooks" :key="row.id" class="card">
        <p class="hint">{{ row.writes ? '正在检查' : '协同检查' }}，{{ shortText(row.begunAt) }} 到场</p>
        <h3>{{ nameOf(row) }}</h3>
        <p v-if="row.standing?.obstacle" class="near">{{ row.standing.obstacle }}</p>
        <RouterLink :to="`/visits/${row.id}`" class="button filled">继续检查<Icon name="onward" /></RouterLink>
      </div>

      <div v-if="firstJob" class="card">
        <p class="line hint">
          <span>下一项任务：{{ describeJob(firstJob) }}</span>
          <b :class="tones[readClock(firstJob.dueAt, now()).state]">{{ readClock(firstJob.dueAt, now()).word }}</b>
        </p>
        <h3 class="target">{{ firstJob.target }}</h3>
        <p v-if="series?.worst !== undefined">
          {{ series.factor.name }} <b class="bad">{{ shortNumber(series.worst) }}</b>，限值 {{ series.factor.bound!.upper }} {{ unitText(series.factor.unit) }}
        </p>
        <p v-else>{{ headline(firstJob) }}</p>
        <Curve v-if="series" :series="series" :height="130" />
        <div class="pair">
          <Directions :longitude="firstJob.longitude" :latitude="firstJob.latitude" :name="firstJob.target" />
          <RouterLink :to="`/tasks/${firstJob.id}`" class="button filled look">检查要点<Icon name="onward" /></RouterLink>
        </div>
      </div>

      <div v-if="otherJobs.length" class="rows card">
        <a v-for="one in otherJobs" :key="one.job.id" :href="`/field/tasks/${one.job.id}`" class="row job"
          @click.prevent="$router.push(`/tasks/${one.job.id}`)">
          <span class="grow">
            <b>{{ one.job.target }}</b>
            <span class="line hint">{{ one.about }}<b :class="tones[one.clock.state]">{{ one.clock.word }}</b></span>
          </span>
        </a>
      </div>
      <PapersRow v-if="pack" />
      <Sightings />
      <p v-if="pack?.more" class="note">另有 {{ pack.more }} 件任务未下载，办结前面的任务后自动下载。</p>
      <p v-if="pack && now() - toMillis(pack.madeAt) > 7 * DAY" class="note">资料更新于 {{ dayText(pack.madeAt) }}，任务和限值可能已变化。请尽快联网更新。</p>
      <p v-else-if="pack" class="with-icon hint"><Icon name="check" />资料已存入手机，{{ shortText(pack.madeAt) }} 更新</p>
    </div>
    <template #actions><FoundButton /></template>
  </Screen>
</template>

<style scoped>
.target { font-size: 22px; }
.line > b { flex: none; }
.look { flex-grow: 1.7; }
.job { content-visibility: auto; contain-intrinsic-size: auto 72px; }
</style>
