<script setup lang="ts">
import { get } from '@/api/client'
import DateTimeText from '@/ui/DateTimeText.vue'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import { daysLate } from '@/ui/clock'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import HistoryList from '@/ui/HistoryList.vue'
import { historyOf } from '@/ui/history'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { clueStates } from './clue'

/** The short form of a clue, in the drawer of the list. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ leave: [] }>()
const load = useLoad(() => get(`/api/clues/${props.id}`))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <p class="top in-row-wide gap-below">
        <StateTag v-bind="clueStates[data.state]" /> <DeadlineTag :due="data.filingDue" :done="!data.running"
          :late="daysLate(data.filingDue, data.filingDone)" :provisional="data.filingProvisional" :why="() => get(`/api/clues/${id}/filing-clock`)" />
      </p>
      <dl class="facts term-list gap-below">
        <dt>被反映对象</dt>
        <dd>{{ plainText(data.target) }}</dd>
        <dt>事项</dt>
        <dd>{{ plainText(data.content) }}</dd>
        <dt>来源</dt>
        <dd>{{ data.source }}<template v-if="data.orderNumber">，督办单 {{ data.orderNumber }}</template></dd>
        <dt>地点</dt>
        <dd>{{ plainText(data.place) }}</dd>
        <dt>发现</dt>
        <dd><DateTimeText :value="data.foundAt" /></dd>
        <dt>任务</dt>
        <dd>
          <template v-for="task in data.tasks" :key="task.id">
            <RouterLink :to="`/tasks/${task.id}`" @click="emit('leave')">{{ task.number }}</RouterLink>
          </template>
          <template v-if="!data.tasks.length">暂无</template>
        </dd>
      </dl>
      <h3 class="gap-below">办理记录</h3>
      <HistoryList :entries="historyOf(data.steps)" />
    </template>
  </LoadState>
</template>
