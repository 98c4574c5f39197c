<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'

type Point = Schemas['GuestPointsPoint']

/** The only page for an officer from another city: the officer's points in the campaigns that run today. */
const load = useLoad(() => get('/api/guest-points'))
const chosenPoint = shallowRef<Point>()
const isFormOpen = ref(false)
const wordOf = (point: Point) => (point.inspected ? '登记协同情况' : point.state === 'clean' ? '更正结果' : '登记结果')
const canRecord = (point: Point) => point.inspected || ['waiting', 'missed', 'clean'].includes(point.state)
const countWaiting = (points: Point[]) => points.filter(point => point.state === 'waiting').length
const describePoint = ({ address, industry, creditCode, permitNo, longitude, latitude }: Point) => [
  address, industry, creditCode && `信用代码 ${creditCode}`, permitNo && `许可证 ${permitNo}`, longitude && `经纬度 ${longitude}, ${latitude}`,
].filter(Boolean).join(' · ')
function openForm(point: Point) {
  [chosenPoint.value, isFormOpen.value] = [point, true]
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <section v-if="!data.length" class="card joined">
        <h1>今日暂无您参加的行动</h1>
        <p class="hint">受邀参加的行动启动后，在此显示您负责的点位；行动结束后不再显示。</p>
        <el-button @click="load.reload()">刷新</el-button>
      </section>
      <section v-for="one in data" :key="one.id" class="card joined">
        <h1>{{ plainText(one.title) }}：{{ countWaiting(one.points) ? `还有 ${countWaiting(one.points)} 个点位未检查` : '暂无待查的点位' }}</h1>
        <p class="hint">
          {{ dayText(one.from) }} 至 {{ dayText(one.until) }} · {{ plainText(one.group ?? '全部点位') }} · 派发给本地执法人员的点位，在其到场后显示
          <button type="button" class="as-link" @click="load.reload()">刷新</button>
        </p>
        <details><summary>行动方案</summary><p class="said written">{{ plainText(one.scheme) }}</p></details>
        <div v-for="point in one.points" :key="point.id" class="point">
          <div>
            <b>{{ plainText(point.name) }}</b> <StateTag v-bind="words.PointState[point.state]" />
            <p class="hint">{{ plainText(describePoint(point)) }}</p>
            <p v-if="point.note" class="said written">{{ plainText(`${point.visitedBy ?? '情况'}：${point.note}`) }}</p>
            <p v-if="point.photos" class="hint">已上传照片 {{ point.photos }} 张</p>
            <p v-if="point.accompanied" class="said written">我登记的协同情况：{{ plainText(point.accompanied) }}</p>
          </div>
          <el-button v-if="canRecord(point)" :aria-label="`${wordOf(point)}：${plainText(point.name)}`" @click="openForm(point)">{{ wordOf(point) }}</el-button>
        </div>
      </section>
    </template>
  </LoadState>
  <RequestForm v-if="chosenPoint" v-model:open="isFormOpen" :path="`/api/guest-points/${chosenPoint.id}/${chosenPoint.inspected ? 'accompany' : 'record'}`"
    :title="`${wordOf(chosenPoint)}：${plainText(chosenPoint.name)}`" verb="登记" :extra-body="{ version: chosenPoint.version }"
    :initial="chosenPoint.inspected ? { note: chosenPoint.accompanied } : chosenPoint.state === 'clean' ? { result: 'clean', note: chosenPoint.note } : {}"
    :next="chosenPoint.inspected ? '记入本地执法人员的检查任务；如需更正，请重新登记。' : '发现的问题列入主办单位的问题清单；如登记有误，请联系主办单位撤回。'" @done="load.reload()" @stale="load.reload()" />
</template>

<style scoped>
.joined { max-width: 960px; margin-bottom: var(--gap-3); } p { margin: var(--gap-1) 0; }
summary { margin: var(--gap-2) 0; color: var(--ink-2); }
.point { display: flex; justify-content: space-between; align-items: center; gap: var(--gap-3); padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
.point > div { min-width: 0; overflow-wrap: anywhere; }
</style>
