<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { readClock } from '@/ui/clock'
import { dateText, dayText, shortText, toMillis, unitText } from '@/ui/format'
import { now } from '../link/clock'
import { online } from '../link/link'
import { findPlace } from '../link/place'
import { beginNotebook } from '../notebook/notebook'
import { isEnded, notebooks } from '../sending/held'
import Directions from '../ui/Directions.vue'
import Icon from '../ui/Icon.vue'
import { useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { phone } from '../vault/vault'
import Curve from './Curve.vue'
import DoubtRows from './DoubtRows.vue'
import { pack, refreshPack } from './pack'
import { headline, seriesOf } from './sights'

/** Shows why this enterprise is to be inspected, and what to check there. */
const [id, router] = [String(useRoute().params.id), useRouter()]
const { busy, run } = useBusy()
findPlace()
const job = computed(() => pack.value?.tasks.find(one => one.id === id))
const allSeries = computed(() => job.value ? seriesOf(job.value) : [])
const chosenIndex = ref(0)
const series = computed(() => allSeries.value[chosenIndex.value])
const missingHours = computed(() => series.value?.factor.hours.filter(hour => hour === null).length)
const openNotebook = computed(() => notebooks.value.find(row => row.taskId === id && !isEnded(row)))
const isLeader = computed(() => job.value?.crew[0]?.personId === phone.value?.personId)
const isEarly = computed(() => !!job.value && job.value.visitOn > dateText(now()))

interface CheckPoint { title: string, text: string, late: string, details?: Schemas['DoubtDetails'] | null }
const checkPoints = computed((): CheckPoint[] => {
  const { look, facts, title, instruction, target, cause } = job.value!
  const shortTitle = title.replace(`${target}：`, '')
  // What the headline has said is not repeated.
  const isHeadline = !!cause && headline(job.value!) === cause.words && facts.startsWith(`${cause.words}。`)
  const rest = isHeadline ? facts.slice(cause.words.length + 1) : facts
  const complaints = look?.complaints ?? []
  return [
    ...look?.over.length ? [{
      title: `近七天有 ${look.over.length} 天超出限值`, text: look.over.slice(-3).map(one => `${dayText(one.day)}，${one.say}`).join('\n'), late: '',
    }] : [],
    ...shortTitle ? [{
      title: isHeadline ? '核查要点' : shortTitle, late: '', details: cause?.details,
      text: [rest !== shortTitle && rest, instruction && `要求：${instruction}`].filter(Boolean).join('\n'),
    }] : [],
    ...(look?.doubts ?? []).filter(one => !facts.includes(one.text)).map(one => ({ title: one.title, text: one.text, late: '', details: one.details })),
    ...look?.toSample?.length ? [{ title: '建议手工采样', text: `${look.toSample.join('、')}：平时波动大，自动核查无法识别数值减半。`, late: '' }] : [],
    ...(look?.problems ?? []).map(one => ({
      title: `上次的问题，${one.state}`, text: `${one.matter}${one.demand ? `\n要求：${one.demand}` : ''}`,
      late: one.by && one.by < dateText(now()) ? readClock(one.by, now()).word : '',
    })),
    ...complaints.length > 0 ? [{
      title: `附近 ${complaints.length} 件投诉：${[...new Set(complaints.map(one => one.kind))].join('、')}`, late: '',
      text: complaints.slice(0, 5).map(one => `${dayText(one.at)}，${one.kind}${one.where ? `，${one.where}` : ''}`).join('\n'),
    }] : [],
  ]
})

const begin = (writes: boolean) => run(async () => router.replace(`/visits/${await beginNotebook(pack.value!, job.value!, writes)}${writes ? '/door' : ''}`))
const accept = () => run(async () => { await call('POST', `/api/tasks/${id}/accept`, { version: job.value!.version }); await refreshPack() })
</script>

<template>
  <Screen :title="job?.target ?? '任务'" back="/" white>
    <template #aside>
      <a v-if="job?.known.siteContactPhone" :href="`tel:${job.known.siteContactPhone}`" class="plain" aria-label="致电企业"><Icon name="call" /></a>
    </template>
    <p v-if="!job" class="pad hint">{{ pack ? '该任务已办结或已改派他人。' : '正在打开…' }}</p>
    <template v-else>
      <div class="pad">
        <h2>{{ headline(job) }}</h2>
        <template v-if="series">
          <p class="hint">
            {{ [series.outlet.name, series.factor.name, unitText(series.factor.unit)].filter(Boolean).join('，') }}，截至
            {{ shortText(toMillis(series.outlet.from) + 72 * 3_600_000) }}
          </p>
          <Curve :series="series" :height="180" />
          <p class="hint">{{ series.factor.bound!.period }}限值；自动监测的原始小时值，未经审核{{ missingHours ? `，${missingHours} 个小时无有效数据` : '' }}。</p>
          <div v-if="allSeries.length > 1" class="chips factors">
            <button v-for="(one, at) in allSeries" :key="at" type="button" class="chip" :aria-pressed="at === chosenIndex" @click="chosenIndex = at">
              {{ job.outlets.length > 1 ? one.outlet.name.split(' ')[0] : '' }} {{ one.factor.name }}{{ one.over ? ` ${one.over}` : '' }}
            </button>
          </div>
        </template>
      </div>
      <ol class="rows">
        <li v-for="(one, at) in checkPoints" :key="at" class="row">
          <b class="number">{{ at + 1 }}</b>
          <span class="grow">
            <b>{{ one.title }}</b><span class="hint written">{{ one.text }} <b class="bad">{{ one.late }}</b></span>
            <DoubtRows v-if="one.details" :details="one.details" />
          </span>
        </li>
        <li v-for="(picture, at) in job.cause?.pictures" :key="picture" class="row">
          <img v-if="online" :src="`/api/files/${picture}`" :alt="`线索图片 ${at + 1}`" class="seen">
          <span v-else class="hint">线索图片 {{ at + 1 }}，联网后可查看。</span>
        </li>
        <li v-for="one in job.look?.steps ?? []" :key="one.name" class="row">
          <span class="grow">
            <span>产污环节：{{ one.name }}</span>
            <span class="hint">{{ one.pollutants }} → {{ one.treatment || '治理设施未登记' }} → {{ one.leaves || '去向未登记' }}</span>
          </span>
        </li>
        <li v-for="one in job.look?.visits" :key="one.number" class="row">
          <span class="grow">
            <span>{{ dayText(one.at) }}检查过，{{ one.found === null ? '待监测结果' : one.found ? '发现问题' : '未发现问题' }}</span>
            <span v-if="one.found && !job.look?.problems.some(open => one.violation.includes(open.matter))"
              class="hint written">{{ [one.violation.replace(/。$/, ''), one.measures].filter(Boolean).join('。') }}</span>
          </span>
        </li>
        <li v-if="!job.enterpriseId" class="row">
          <span class="grow">地点：{{ job.known.place }}</span>
          <Directions :longitude="job.longitude" :latitude="job.latitude" :name="job.target" />
        </li>
        <li class="row">
          <span class="grow hint">{{ job.number }}，{{ job.crew.map(one => one.name).join('、') }}<br>{{ job.known.partyAddress }} {{ job.known.permits }}</span>
          <button v-if="online && job.state === 'dispatched' && !job.recused" type="button" class="plain" :disabled="busy" @click="accept">接受任务</button>
        </li>
      </ol>
    </template>
    <template v-if="job" #actions>
      <RouterLink v-if="openNotebook" :to="`/visits/${openNotebook.id}`" class="button filled">继续检查<Icon name="onward" /></RouterLink>
      <p v-else-if="job.recused" class="bad">{{ job.recused }}已申报对该企业回避，不能参加检查。请派发人改派，再更新任务。</p>
      <template v-else>
        <p v-if="job.unsigned" class="near">{{ job.unsigned }}</p>
        <p v-if="isEarly" class="near">批准的检查日期为{{ dayText(job.visitOn) }}。如今日检查，笔录须经负责人同意方可入卷。</p>
        <p v-if="job.record" class="hint">笔录 {{ job.record }} 已在其他设备开始。</p>
        <button v-if="job.record || !isLeader" type="button" class="button" :disabled="busy" @click="begin(true)">{{ job.record ? '另起笔录' : '制作笔录' }}</button>
        <button v-if="job.record" type="button" class="button filled" :disabled="busy" @click="begin(false)">协助拍照</button>
        <RouterLink v-else-if="!isLeader" to="/scan" class="button filled"><Icon name="scan" />扫同事的码</RouterLink>
        <button v-else type="button" class="button filled" :disabled="busy" @click="begin(true)"><Icon name="place" />已到达，开始检查</button>
      </template>
    </template>
  </Screen>
</template>

<style scoped>
.pad { gap: 8px; }
.factors { flex-wrap: nowrap; overflow-x: auto; }
.factors .chip { flex: none; }
.number { display: grid; place-items: center; width: 34px; height: 34px; border-radius: 50%; background: var(--ink); color: var(--surface); }
.seen { max-width: 100%; }
</style>
