<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { dateText } from '@/ui/format'
import ReplyCells from './ReplyCells.vue'

const id = String(useRoute().params.id)
/** The version at which the form was opened; undefined while the form is closed. */
const formVersion = ref<number>()
</script>

<template>
  <WorkflowPage :path="`/api/canvass-replies/${id}`" topic="canvass-replies" :title="one => `${one.title}（${one.area}）`" :subtitle="one => one.number"
    :state="one => words.CanvassReplyState[one.state]" :due="one => one.dueAt"
    :facts="one => [['下发人', one.askerName], ['填报期限', dateText(one.dueAt)]]" @act="(_, file) => { formVersion = file.version }">
    <template #default="{ thing, reload }"><ReplyCells :id="id" v-model:version="formVersion" :canvass-id="thing.canvassId" @done="reload" /></template>
  </WorkflowPage>
</template>
