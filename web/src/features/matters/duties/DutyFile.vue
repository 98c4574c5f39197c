<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { dayText, plainText, shortText } from '@/ui/format'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/duties/${id}`" topic="duties" :title="it => it.task" :subtitle="it => it.goal ? `${it.list} › ${it.goal}` : it.list"
    :state="it => words.DutyState[it.state]" :due="it => it.dueOn"
    :initial="(it, act) => act === 'progress' ? { percent: it.percent } : { measure: it.measure }"
    :facts="it => [
      ['牵头单位', it.lead], ['配合单位', it.support], ['完成', `${it.percent}%`],
      ['计算方式', it.measure && words.DutyMeasure[it.measure].word], ['最近更新', shortText(it.changedAt)],
    ]">
    <template #default="{ thing }">
      <p v-if="thing.summary" class="said written gap-above">{{ plainText(thing.summary) }}</p>
      <template v-if="thing.milestones.length"><h3 class="subheading">节点</h3>
        <p v-for="one in thing.milestones" :key="one.name + one.dueOn">
          {{ dayText(one.dueOn) }} {{ plainText(one.name) }}
          <span v-if="one.doneOn" class="hint">{{ dayText(one.doneOn) }} 完成</span><DeadlineTag v-else :due="one.dueOn" />
        </p></template>
      <template v-if="thing.progress"><h3 class="subheading">进展</h3><p class="said written gap-above">{{ plainText(thing.progress) }}</p></template>
      <template v-if="thing.fileIds.length"><h3 class="subheading">佐证材料</h3><FileLinks :ids="thing.fileIds" /></template>
    </template>
  </WorkflowPage>
</template>
