<script setup lang="ts">
import { getAll } from '@/api/client'
import { useSession } from '@/frame/session'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import { useLoad } from '@/ui/useLoad'
import { lastText } from './complaint'

/** On a clue or task for which the hotline awaits a reply, shows the deadline and the hotline's work orders. */
const props = defineProps<{ channel: string | null, due: string, feedbackBy?: string | null, of: { clueId: string } | { taskId: string } }>()
const orders = useLoad(() => getAll('/api/complaints', { ...props.of, state: 'accepted' }), useSession().may('readCases'))
</script>

<template>
  <p class="outer-day box-caution">
    <b>{{ channel }}，{{ lastText(due) }}前答复</b><DeadlineTag :due="due" />
    <span v-if="feedbackBy">{{ lastText(feedbackBy) }}前反馈</span>
    <RouterLink v-for="order in orders.data.value" :key="order.id" :to="`/complaints/${order.id}`">{{ order.outerNumber ?? order.number }} ›</RouterLink>
  </p>
</template>

<style scoped>
.outer-day { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-1) var(--gap-4); margin-bottom: var(--gap-3); }
</style>
