<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import CurveBeside from '@/features/monitoring/readings/CurveBeside.vue'
import SamplesOfVerdict from '@/features/monitoring/samplers/SamplesOfVerdict.vue'
import OutletVideo from '@/features/registry/cameras/OutletVideo.vue'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import DateTimeText from '@/ui/DateTimeText.vue'
import FileLinks from '@/ui/FileLinks.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import ExplanationSteps from '@/ui/ExplanationSteps.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dateText, dayText, plainText, shortText, toMillis } from '@/ui/format'
import RaiseClues from './RaiseClues.vue'
import RejudgeDay from './RejudgeDay.vue'
import ReviewHours from './ReviewHours.vue'
import { colours, figuresOf, isMeasured, lengthOf, outcomeOf, titleText, trusts } from './verdict'

/** Explains a verdict: the rules with their versions and trust levels, the inputs, the calculation line by line, and proof that judging again gives the same
 * result. */
const session = useSession()
const page = usePage(() => (load.data.value ? `判定 ${load.data.value.factorName} ${dateText(load.data.value.startAt)}` : undefined))
const load = useLoad(() => get(`/api/verdicts/${page.param('id')}`))
useLive('rules', () => void load.reload())
useLive('verdicts', () => void load.reload())
const isRejudgeOpen = ref(false)
const isReviewOpen = ref(false)
const hourOfDay = computed(() => (load.data.value?.period === 'hour' ? Number(shortText(load.data.value.startAt).slice(-5, -3)) : undefined))
const day = computed(() => (load.data.value ? dateText(load.data.value.startAt) : ''))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="verdict-file">
        <header class="card head">
          <div>
            <h1 class="in-row">
              {{ titleText(data) }}
              <StateTag v-bind="outcomeOf(data)" /> <StateTag v-if="data.colour" v-bind="colours[data.colour]!" />
              <StateTag v-if="data.trust !== 'text' && !session.post?.enterpriseId" v-bind="trusts[data.trust]" />
            </h1>
            <p class="hint">
              <RouterLink :to="`/sources/${data.enterpriseId}`">{{ plainText(data.enterpriseName) }}</RouterLink> · {{ plainText(data.outletName) }} ·
              {{ data.period === 'day' ? dayText(data.startAt) : '' }}<DateTimeText v-if="data.period !== 'day'" :value="data.startAt" />
            </p>
          </div>
          <div class="acts no-print">
            <el-button v-if="data.orderId" type="primary" @click="$router.push(`/orders/${data.orderId}`)">督办单 {{ data.orderNumber }}</el-button>
            <RaiseClues v-else-if="session.may('checkOrders') && data.reason === 'exceeded' && !data.supersededAt" :ids="[data.id]" />
            <el-button @click="$router.push(`/outlets/${data.outletId}/verdicts`)">逐时判定</el-button>
            <el-button v-if="session.may('reviewData') && !data.supersededAt && isMeasured(data.factor)" :type="data.awaitsReview ? 'primary' : 'default'"
              @click="isReviewOpen = true">
              人工审核
            </el-button>
            <el-button v-if="session.may('rejudge')" @click="isRejudgeOpen = true">重新判定当日</el-button>
          </div>
        </header>
        <p v-if="data.supersededAt" class="card gone" role="status">
          此判定已于 <DateTimeText :value="data.supersededAt" />
          被取代（{{ data.supersededWhy }}），保留备查。<RouterLink v-if="data.supersededBy" :to="`/verdicts/${data.supersededBy}`">查看新的判定</RouterLink>
        </p>
        <p v-if="data.awaitsReview" class="card gone" role="status">
          该判定涉及存疑或超测量上限的数据，待人工审核：{{ session.may('reviewData') ? '请核对后认定这些小时的数据有效或无效。' : '由监控中心或监管科室认定有效或无效后重新判定。' }}
        </p>
        <section class="figures" aria-label="关键数字">
          <div v-for="one in figuresOf(data)" :key="one.name" class="card"><span class="hint">{{ one.name }}</span><b>{{ one.text }}</b></div>
          <div class="card"><span class="hint">判定时间</span><b class="small"><DateTimeText :value="data.judgedAt" /></b></div>
        </section>
        <p v-if="data.files.length" class="card">数据来自导入的文件，原件已存证：<FileLinks :ids="data.files.map(file => file.id)" /></p>
        <SamplesOfVerdict :verdict="data.id" />
        <section class="card">
          <CurveBeside :outlet="data.outletId" :factor="data.factor" :from="toMillis(data.startAt)" :until="toMillis(data.startAt) + lengthOf(data)" />
          <OutletVideo :outlet="data.outletId" :from="data.startAt" :until="toMillis(data.startAt) + lengthOf(data)" />
          <ExplanationSteps :why="data.why" />
        </section>
      </div>
      <ReviewHours v-model:open="isReviewOpen" :outlet-id="data.outletId" :factor="data.factor" :day="day" :hour="hourOfDay" />
      <RejudgeDay v-model:open="isRejudgeOpen" :outlet-id="data.outletId" :day="day" :outlet-name="`${data.enterpriseName} ${data.outletName}`" />
    </template>
  </LoadState>
</template>

<style scoped>
.verdict-file { display: flex; flex-direction: column; gap: var(--gap-4); max-width: 1180px; }
.head { display: flex; flex-wrap: wrap; justify-content: space-between; gap: var(--gap-3); }
.acts { display: flex; flex-wrap: wrap; gap: var(--gap-2); align-items: flex-start; }
.acts .el-button + .el-button { margin-left: 0; }
.gone { border-left: 3px solid var(--near); }
.figures { display: grid; grid-template-columns: repeat(auto-fit, minmax(190px, 1fr)); gap: var(--gap-3); }
.figures .card { display: flex; flex-direction: column; }
.figures b { font-size: var(--text-figure); font-weight: 600; font-variant-numeric: tabular-nums; line-height: 1.3; }
.figures .small { font-size: 16px; line-height: 2.2; }
</style>
