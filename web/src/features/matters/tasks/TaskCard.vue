<script setup lang="ts">
import { get } from '@/api/client'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import HistoryList from '@/ui/HistoryList.vue'
import { historyOf } from '@/ui/history'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { taskStates } from './task'

/** The short form of a task, in the drawer of the list. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ leave: [] }>()
const load = useLoad(() => get(`/api/tasks/${props.id}`))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <p class="top in-row-wide gap-below">
        <StateTag v-bind="taskStates[data.state]" /> <DeadlineTag :due="data.stepDue" :done="!data.stepDue"
          :why="() => get(`/api/tasks/${id}/step-clock`)" />
      </p>
      <dl class="facts term-list gap-below">
        <dt>检查对象</dt>
        <dd>{{ plainText(data.target) }}</dd>
        <dt>事由</dt>
        <dd>{{ plainText(data.facts) }}</dd>
        <template v-if="data.drawn.length">
          <dt>抽中的人员</dt>
          <dd>{{ plainText(data.drawn.map(one => one.name).join('、')) }}</dd>
        </template>
        <dt>执法人员</dt>
        <dd>{{ data.crew.map(one => `${one.name}（${one.certificate}）`).join('、') || '未派人' }}</dd>
        <template v-if="data.findings">
          <dt>检查情况</dt>
          <dd>{{ plainText(data.findings) }}</dd>
        </template>
        <template v-if="data.measures">
          <dt>现场处置</dt>
          <dd>{{ plainText(data.measures) }}</dd>
        </template>
        <dt>线索</dt>
        <dd>
          <template v-for="clue in data.clues" :key="clue.id">
            <RouterLink :to="`/clues/${clue.id}`" @click="emit('leave')">{{ clue.number }}</RouterLink>
          </template>
        </dd>
      </dl>
      <h3 class="gap-below">办理记录</h3>
      <HistoryList :entries="historyOf(data.steps)" />
    </template>
  </LoadState>
</template>
