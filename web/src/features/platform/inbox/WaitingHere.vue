<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { isLate, single } from '@/features/platform/workbench/rows'
import WorkRow from '@/features/platform/workbench/WorkRow.vue'
import { declaredWith } from '@/frame/catalogue'
import { ownHeadingAt } from '@/frame/ownHeadings'
import { useNow } from '@/ui/useNow'
import { useInbox, waitingAt } from './boxes'

/** Shown above a page whose rows do not name their next steps: its entities that await the user's action. The most urgent is shown with its current step. */
const [route, inbox, now] = [useRoute(), useInbox(), useNow()]
const isExpanded = ref(false)
const isListPage = computed(() => route.path !== '/' && declaredWith(route.path) !== undefined)
const items = computed(() => (isListPage.value && !ownHeadingAt(route.path)?.saysWaiting ? waitingAt(route.path, inbox.todo) : []))
const lateCount = computed(() => items.value.filter(item => isLate(item, now.value)).length)
const rows = computed(() => items.value.slice(0, isExpanded.value ? undefined : 1).map(item => single(item)))

watch(() => route.path, () => { isExpanded.value = false })
watch([() => route.path, () => inbox.counts.todo], () => { if (isListPage.value) void inbox.askTodo() }, { immediate: true })
</script>

<template>
  <section v-if="items.length" class="waiting no-print" aria-label="待您办理">
    <header>
      <h2>待您办理 {{ items.length }} 件<em v-if="lateCount">，{{ lateCount }} 件逾期</em></h2>
      <button v-if="items.length > 1" type="button" class="as-link" :aria-expanded="isExpanded" @click="isExpanded = !isExpanded">
        {{ isExpanded ? '仅看最紧急的事项' : `展开其余 ${items.length - 1} 件` }}
      </button>
    </header>
    <ul><WorkRow v-for="(row, at) in rows" :key="at" :row="row" :first="at === 0" /></ul>
  </section>
</template>

<style scoped>
.waiting {
  display: flex; flex: none; margin: var(--gap-3) var(--gap-4) 0; overflow: hidden;
  border: 1px solid var(--line); border-radius: var(--radius); background: var(--surface);
}
header { flex: none; padding: 8px var(--gap-4); background: var(--accent-soft); font-size: 12px; }
h2 { font-size: 15px; } em { color: var(--overdue-text); font-style: normal; }
ul { flex: 1; min-width: 0; max-height: 40vh; margin: -1px 0 0; padding: 0; overflow-y: auto; list-style: none; }
/* A small window needs its room for the list. */
@media (max-width: 900px), (max-height: 600px) { .waiting { display: none; } }
</style>
