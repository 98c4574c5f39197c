<script setup lang="ts">
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { dateText } from '@/ui/format'

const id = usePage().param('id')
</script>

<template>
  <WorkflowPage :path="`/api/base-bookings/${id}`" topic="base-bookings" :title="one => `预约${one.baseName}`" :subtitle="one => one.unit"
    :state="one => words.BaseBookingState[one.state]" :looks="{ cancel: { danger: true } }"
    :facts="one => [['时间', `${dateText(one.startsAt)} ${words.BookedPart[one.part].word}`], ['人数', `${one.people} 人`], ['实训内容', one.purpose],
      ['预约人', one.bookedByName]]" />
</template>
