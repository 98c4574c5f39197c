<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import { placeText } from '@/features/matters/tracks/outing'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useNow } from '@/ui/useNow'
import { plainText, shortText } from '@/ui/format'
import { offset } from '../link/clock'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import { session } from '../vault/vault'
import Asked from './Asked.vue'

const load = useLoad(() => get('/api/outings'))
// Each viewing of positions is recorded in the audit log.
useLive(['outings', 'tasks'], () => void load.reload(), 10_000)
const tick = useNow()
const mayWatchCrews = session.value?.duties.includes('watchCrews')
</script>

<template>
  <Screen>
    <Asked v-slot="{ data }" :load="load">
      <h2>外出中及今日待检查 {{ data.count }} 项</h2>
      <p v-if="!data.count" class="hint">当前无人员在现场，今日也无检查安排。</p>
      <p v-else-if="mayWatchCrews" class="hint">仅在本人开启轨迹时显示位置；查看记入审计。</p>
      <div v-if="data.count" class="rows card">
        <RouterLink v-for="one in data.outings" :key="one.id" :to="`/review/live/${one.id}`" class="row">
          <span class="grow">
            <b>{{ plainText(one.target) }}</b>
            <span :class="one.state === 'onSite' ? 'good' : 'hint'">
              {{ words.TaskState[one.state].word }}{{ one.arrivedAt ? `，${shortText(one.arrivedAt)} 到达` : '' }}
            </span>
            <span v-for="member in one.crew" :key="member.personId">
              {{ plainText(member.name) }} <span v-if="mayWatchCrews" class="hint">{{ placeText(member.last, tick + (offset ?? 0)) }}</span>
            </span>
            <span v-if="one.lastMessage" class="hint">{{ plainText(`${one.lastMessage.personName}：${one.lastMessage.text}`) }}</span>
          </span>
          <Icon name="next" />
        </RouterLink>
      </div>
    </Asked>
  </Screen>
</template>
