<script setup lang="ts">
import { computed, onMounted, onUnmounted, ref } from 'vue'
import { useRoute } from 'vue-router'
import { useInbox, waitingAt } from '@/features/platform/inbox/boxes'
import { isLate } from '@/features/platform/workbench/rows'
import { useMenu } from '@/frame/menu'
import { ownHeadings } from '@/frame/ownHeadings'
import { useNow } from '../useNow'

/** Names a list once. At the top of a page it also says what waits for the user, or else how much work remains. */
const props = defineProps<{ title: string, hasSteps: boolean, filtered: boolean, pressing: string[], counts?: Readonly<Record<string, number>> | null }>()

const [route, inbox, now, { here }] = [useRoute(), useInbox(), useNow(), useMenu()]
const root = ref<HTMLElement>()
const heading = { path: route.path, saysWaiting: props.hasSteps }
const leadsPage = computed(() => ownHeadings.has(heading))
onMounted(() => { if (root.value?.closest('.page-shell')?.querySelector('h1, h2, .card') === root.value?.firstElementChild) ownHeadings.add(heading) })
onUnmounted(() => ownHeadings.delete(heading))

// The inbox knows nothing of the filters, and the counts know nothing of the lists below this one.
const waiting = computed(() => (leadsPage.value && props.hasSteps && !props.filtered ? waitingAt(route.path, inbox.todo) : []))
const countOf = (items: readonly { id: string }[]) => new Set(items.map(item => item.id)).size
const lateCount = computed(() => countOf(waiting.value.filter(item => isLate(item, now.value))))
</script>

<template>
  <div ref="root" class="list-heading">
    <RouterLink v-if="leadsPage && here.whole" :to="here.whole.path" class="whole no-print">{{ here.whole.title }} ›</RouterLink>
    <h1>{{ title }}</h1>
    <p v-if="waiting.length" class="no-print">{{ countOf(waiting) }} 件待您办理<em v-if="lateCount">，其中 {{ lateCount }} 件已逾期</em></p>
    <p v-else-if="leadsPage && counts?.unfinished !== undefined && (counts.unfinished || !here.lists.length)" class="no-print remaining">
      {{ counts.unfinished ? `${counts.unfinished} 件未办结` : '均已办结' }}<em v-if="counts.lateStep">，其中 {{ counts.lateStep }} 件已逾期</em>
    </p>
    <p v-else-if="leadsPage && pressing.length" class="no-print pressing">{{ pressing.slice(0, 2).join('，') }}</p>
  </div>
</template>

<style scoped>
.list-heading { display: flex; flex: 1 1 auto; flex-wrap: wrap; align-items: baseline; gap: var(--gap-2) var(--gap-3); }
.whole { color: var(--ink-2); }
h1 { font-size: 20px; }
p { margin: 0; color: var(--accent); font-size: 16px; font-weight: 600; }
.remaining { color: var(--ink-2); }
.pressing { color: var(--near-text); }
em { color: var(--overdue-text); font-style: normal; }
</style>
