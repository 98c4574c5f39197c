<script setup lang="ts">
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import RecordForm from './RecordForm.vue'
import RecordRead from './RecordRead.vue'
import { useRecord } from './useRecord'

/** An inspection record: the form while the current user may edit it, otherwise the read-only paper. */
const page = usePage(() => record.load.data.value?.number)
const record = useRecord(page.param('id'))
</script>

<template>
  <LoadState :load="record.load">
    <template #default="{ data }">
      <RecordForm v-if="data.mayWrite" :record="record" :file="data" />
      <RecordRead v-else :file="data" @changed="record.again()" />
    </template>
  </LoadState>
</template>
