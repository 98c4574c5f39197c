<script setup lang="ts">
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { colours } from '@/features/monitoring/verdicts/verdict'
import DateTimeText from '@/ui/DateTimeText.vue'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import HistoryList from '@/ui/HistoryList.vue'
import { historyOf } from '@/ui/history'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { isWaiting, orderStates } from './order'

/** An order at a glance, in the drawer of the list. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ leave: [] }>()
const router = useRouter()
const load = useLoad(() => get(`/api/orders/${props.id}`))

function openOrder() {
  emit('leave')
  void router.push(`/orders/${props.id}`)
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="order-card">
        <p class="in-row">
          <StateTag v-bind="orderStates[data.state]" /> <StateTag v-bind="colours[data.colour]!" /> <span class="hint">
            {{ data.className }} · {{ data.triggerName }}
          </span>
        </p>
        <p>{{ plainText(data.summary) }}</p>
        <p class="hint">{{ plainText(data.enterpriseName) }} · {{ plainText(data.outletName) }} · {{ data.divisionName }}</p>
        <p v-if="isWaiting(data.state)">反馈期限：<DeadlineTag :due="data.dueAt" /></p>
        <p v-else-if="data.answeredAt">反馈时间：<DateTimeText :value="data.answeredAt" /></p>
        <el-button type="primary" @click="openOrder">打开督办单</el-button>
        <h3>办理记录</h3>
        <HistoryList :entries="historyOf(data.steps)" />
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.order-card { display: flex; flex-direction: column; gap: var(--gap-3); align-items: flex-start; }
</style>
