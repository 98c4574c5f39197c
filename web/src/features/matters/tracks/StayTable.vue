<script setup lang="ts">
import DateTimeText from '@/ui/DateTimeText.vue'
import { plainText, stretchText, toMillis } from '@/ui/format'
import { fenceText, metresText, type Fence, type OutingView, type PersonTrack } from './outing'

/** Arrival, departure and length of stay as people recorded them, beside the values derived from the tracks. */
defineProps<{ times: OutingView['times'], tracks: readonly PersonTrack[], fence?: Fence | null }>()

function describeStay(from: string, to: string | null, withoutEnd: string) {
  if (!to) return withoutEnd
  return toMillis(to) < toMillis(from) ? '离开早于到达' : `${Math.round((toMillis(to) - toMillis(from)) / 60_000)} 分钟`
}

function summariseTrack({ name, metres, track: { gaps, doubted } }: PersonTrack) {
  const jumps = doubted.filter(each => each.why === 'jump').length
  const gapTimes = gaps.length ? `（${gaps.length > 3 ? '最近：' : ''}${gaps.slice(-3).map(gap => stretchText(gap.from, gap.to)).join('；')}）` : ''
  return `${plainText(name)}：记录到 ${metresText(metres)}，定位不准 ${doubted.length - jumps} 处，跳变 ${jumps} 处，中断 ${gaps.length} 次${gapTimes}`
}
</script>

<template>
  <table class="ruled gap-around">
    <thead><tr><th scope="col">依据</th><th scope="col">到达</th><th scope="col">离开</th><th scope="col">停留</th></tr></thead>
    <tbody>
      <tr>
        <th scope="row">登记</th>
        <td><DateTimeText :value="times.arrivedAt" none="未登记" /></td><td><DateTimeText :value="times.leftAt" none="未登记" /></td>
        <td>{{ times.arrivedAt ? describeStay(times.arrivedAt, times.leftAt, '未登记离开') : '未到达' }}</td>
      </tr>
      <tr v-if="times.recordFrom">
        <th scope="row">笔录</th>
        <td><DateTimeText :value="times.recordFrom" /></td><td><DateTimeText :value="times.recordTo" none="未填写" /></td>
        <td>{{ describeStay(times.recordFrom, times.recordTo, '未结束') }}</td>
      </tr>
      <tr v-for="his in tracks" :key="his.personId">
        <th scope="row">{{ plainText(his.name) }}的轨迹</th>
        <template v-if="his.stay">
          <td><DateTimeText :value="his.stay.arrivedAt" /></td>
          <td><DateTimeText :value="his.stay.left ? his.stay.lastWithinAt : null" none="未见离开" /></td>
          <td>{{ his.stay.minutes }} 分钟<span v-if="his.stay.unseenMinutes" class="hint">（{{ his.stay.unseenMinutes }} 分钟无位置）</span></td>
        </template>
        <td v-else colspan="3" class="hint">{{ fence ? '暂无围栏内的位置' : '检查对象无坐标，无法判断' }}</td>
      </tr>
    </tbody>
  </table>
  <p v-for="his in tracks" :key="his.personId" class="hint">{{ summariseTrack(his) }}</p>
  <p v-if="fence" class="hint">{{ fenceText(fence) }}</p>
</template>

<style scoped>
th { color: var(--ink-2); }
</style>
