<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import type { Schemas } from '@/api/served'
import { metresText } from '@/features/matters/tracks/outing'
import { plainText } from '@/ui/format'
import { here, metres } from '../link/place'
import { isRefused, lettersOf, write } from '../sending/letters'
import { useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { messagesOf, rules, trips } from './trips'

const id = String(useRoute().params.id)
const trip = computed(() => trips.value.find(one => one.id === id))
const { busy, run } = useBusy()

function stateOf(otherId: string) {
  if (messagesOf(id).some(one => one.otherTaskId === otherId)) return '已申请'
  const letter = lettersOf(id).find(one => one.kind === 'along' && one.otherTaskId === otherId)
  return letter && (isRefused(letter) ? '未受理' : '申请待发')
}
const requestTask = (other: Schemas['ReadTripsNearTask']) =>
  run(() => write(id, { kind: 'along', otherTaskId: other.id, text: `申请顺路办理 ${other.number} ${other.target}` }))
</script>

<template>
  <Screen title="附近" back="/site">
    <div v-if="trip && rules" class="pad">
      <p class="hint">{{ plainText(trip.target) }}周围 {{ metresText(rules.nearbyMetres) }}内，直线距离。</p>
      <h3>尚未派发的任务</h3>
      <p class="hint">{{ trip.tasks.length ? '申请将发送给负责派发的人员；派发给您后方可入企检查。' : '暂无。' }}</p>
      <ul v-if="trip.tasks.length" class="rows card">
        <li v-for="one in trip.tasks" :key="one.id" class="row">
          <span class="grow">
            <b>{{ plainText(one.target) }}</b><span class="hint">{{ one.number }}，{{ one.metres ? metresText(one.metres) : '同一地点' }}</span>
            <span class="hint">{{ plainText(one.title) }}</span>
          </span>
          <span v-if="stateOf(one.id)" class="hint">{{ stateOf(one.id) }}</span>
          <button v-else type="button" class="plain" :disabled="busy" @click="requestTask(one)">申请顺路</button>
        </li>
      </ul>
      <h3>企业</h3>
      <ul v-if="trip.sources.length" class="rows card">
        <li v-for="one in trip.sources" :key="one.id" class="row">
          <span class="grow">
            <b>{{ plainText(one.name) }}</b><span class="hint">{{ plainText([one.industry, one.address].filter(Boolean).join('，')) }}</span>
            <span v-if="here" class="hint">离您 {{ metresText(metres(here, one)) }}</span>
          </span>
          <span>{{ metresText(one.metres) }}</span>
        </li>
      </ul>
      <p v-else class="hint">暂无。</p>
    </div>
    <p v-else class="pad hint">该任务已不在手机中。</p>
  </Screen>
</template>
