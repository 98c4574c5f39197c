<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

type Point = Schemas['GuestPointsPoint']

/** All that an officer of another city sees: his points in the campaigns that run today. */
const load = useLoad(() => get('/api/guest-points'))
const chosen = shallowRef<Point>()
const asking = ref(false)
const wordOf = (point: Point) => (point.inspected ? '登记协同情况' : point.state === 'clean' ? '更正结果' : '登记结果')
const isOpen = (point: Point) => point.inspected || ['waiting', 'missed', 'clean'].includes(point.state)
const waiting = (points: Point[]) => points.filter(point => point.state === 'waiting').length
const about = ({ address, industry, creditCode, permitNo, longitude, latitude }: Point) => [
  address, industry, creditCode && `信用代码 ${creditCode}`, permitNo && `许可证 ${permitNo}`, longitude && `经纬度 ${longitude}, ${latitude}`,
].filter(Boolean).join(' · ')
function ask(point: Point) {
  [chosen.value, asking.value] = [point, true]
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <section v-if="!data.length" class="card joined">
        <h1>今天没有您参加的行动</h1>
        <p class="hint">主办单位邀请您并启动行动以后，行动期间在这里显示您的点位。行动结束后不再显示。</p>
        <el-button @click="load.reload()">刷新</el-button>
      </section>
      <section v-for="one in data" :key="one.id" class="card joined">
        <h1>{{ plainText(one.title) }}：{{ waiting(one.points) ? `还有 ${waiting(one.points)} 个点位未检查` : '没有待查的点位' }}</h1>
        <p class="hint">
          {{ one.from }} 至 {{ one.until }} · {{ plainText(one.group ?? '全部点位') }} · 派发给本地执法人员的点位，在他们到场后显示
          <button type="button" class="as-link" @click="load.reload()">刷新</button>
        </p>
        <details><summary>行动方案</summary><p class="said">{{ plainText(one.scheme) }}</p></details>
        <div v-for="point in one.points" :key="point.id" class="point">
          <div>
            <b>{{ plainText(point.name) }}</b> <StateTag v-bind="words.PointState[point.state]" />
            <p class="hint">{{ plainText(about(point)) }}</p>
            <p v-if="point.note" class="said">{{ plainText(`${point.visitedBy ?? '情况'}：${point.note}`) }}</p>
            <p v-if="point.photos" class="hint">已上传照片 {{ point.photos }} 张</p>
            <p v-if="point.accompanied" class="said">我登记的协同情况：{{ plainText(point.accompanied) }}</p>
          </div>
          <el-button v-if="isOpen(point)" :aria-label="`${wordOf(point)}：${plainText(point.name)}`" @click="ask(point)">{{ wordOf(point) }}</el-button>
        </div>
      </section>
    </template>
  </LoadState>
  <RequestForm v-if="chosen" v-model:open="asking" :path="`/api/guest-points/${chosen.id}/${chosen.inspected ? 'accompany' : 'record'}`"
    :title="`${wordOf(chosen)}：${plainText(chosen.name)}`" verb="登记" :along="{ version: chosen.version }"
    :given="chosen.inspected ? { note: chosen.accompanied } : chosen.state === 'clean' ? { result: 'clean', note: chosen.note } : {}"
    :next="chosen.inspected ? '记入本地执法人员的检查任务；再登记一次即更正。' : '有问题的列入主办单位的问题清单；登记错了，请他们撤回。'" @done="load.reload()" @stale="load.reload()" />
</template>

<style scoped>
.joined { max-width: 960px; margin-bottom: var(--gap-3); } p { margin: var(--gap-1) 0; }
summary { margin: var(--gap-2) 0; color: var(--ink-2); cursor: pointer; } .said { white-space: pre-wrap; }
.point { display: flex; justify-content: space-between; align-items: center; gap: var(--gap-3); padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
.point > div { min-width: 0; overflow-wrap: anywhere; }
</style>
