<script setup lang="ts">
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import WorkflowPage from '@/ui/WorkflowPage.vue'

const id = usePage().param('id')
</script>

<template>
  <WorkflowPage v-slot="{ thing }" :path="`/api/training-bases/${id}`" topic="training-bases" :title="one => one.name"
    :subtitle="one => words.TrainingBaseKind[one.kind].word" :state="one => words.TrainingBaseState[one.state]"
    :facts="one => [['地址', one.address], ['容量', `${one.seats} 人`], ['实训内容', one.about]]" :initial="({ address, seats, about }) => ({ address, seats, about })">
    <p class="ways in-row-wide gap-above">
      <RouterLink to="/training-bases">剩余名额</RouterLink>
      <RouterLink :to="{ path: '/base-bookings', query: { q: thing.name } }">预约记录</RouterLink>
      <RouterLink :to="`/scene-runs?base=${id}`">在此的实训成绩</RouterLink>
    </p>
  </WorkflowPage>
</template>
