<script setup lang="ts">
import { computed, ref } from 'vue'
import { useSession } from '@/frame/session'
import BulkButton from '@/ui/bulk/BulkButton.vue'
import { useNow } from '@/ui/useNow'
import { dayText, today } from '@/ui/format'
import OtherSteps from './OtherSteps.vue'
import { aboutOf, clockOf, errandOf, headOf, leadOf, pickedOf, type Row, type Shows } from './rows'

/** One row: its time, its kind, the party with the problem, and the action. The slot holds a box for ticking it. */
const props = defineProps<{ row: Row, first?: boolean, shows?: Shows }>()
defineEmits<{ done: [] }>()
const [session, now, isExpanded] = [useSession(), useNow(), ref(false)]
const item = computed(() => props.row.items[0]!)
const hasSeveral = computed(() => props.row.items.length > 1)
const errand = computed(() => (props.shows === 'state' || session.post?.enterpriseId ? undefined : errandOf(item.value)))
// An enterprise need not read its own name in every row.
const lead = computed(() => (session.post?.enterpriseId && !hasSeveral.value ? leadOf(item.value).replace(/^\S+?公司[ ：](?=.)/, '') : props.row.lead))
const about = computed(() => [session.together && session.plantOf(item.value.enterpriseId), props.row.about].filter(Boolean).join(' · '))
const clock = computed(() => {
  if (props.shows === 'state' || props.shows === 'start') return { state: 'none', word: dayText(item.value.arrivedAt) + (props.shows === 'start' ? '起' : '') }
  const [usualClock, visitDay] = [clockOf(item.value, now.value), props.row.on]
  return visitDay && visitDay >= today() && usualClock.state !== 'overdue' ? { state: 'none', word: visitDay === today() ? '今天' : dayText(visitDay) }
    : usualClock
})
</script>

<template>
  <li class="row" :class="clock.state">
    <span class="clock"><slot />{{ clock.word }}</span>
    <span class="tag" :class="{ errand }" :title="item.kind">{{ errand ?? item.kind }}</span>
    <button v-if="hasSeveral" type="button" class="what" :aria-expanded="isExpanded"
      @click="isExpanded = !isExpanded"><b>{{ lead }}</b><span>{{ about }}</span></button>
    <RouterLink v-else :to="item.path" class="what" :title="`${lead}\n${about}`"><b>{{ lead }}</b><span>{{ about }}</span></RouterLink>
    <span class="ends">
      <button v-if="hasSeveral" type="button" class="as-link" @click="isExpanded = !isExpanded">{{ isExpanded ? '收起' : '逐件查看' }}</button>
      <span v-if="shows" class="step">{{ shows === 'state' ? item.state : item.step }}</span>
      <BulkButton v-else-if="row.many !== undefined" class="act" :class="{ filled: first }" :things="row.items.map(pickedOf)" :word="row.word"
        :act="row.many || undefined" @done="$emit('done')" />
      <RouterLink v-else :to="row.path!" class="act" :class="{ filled: first }">{{ row.word }}</RouterLink>
    </span>
    <OtherSteps v-if="!hasSeveral" :item="item" :opens-forms="!shows" class="others" />
    <ul v-if="isExpanded && hasSeveral" class="items">
      <li v-for="one in row.items" :key="one.id" :class="clockOf(one, now).state">
        <span class="clock">{{ clockOf(one, now).word }}</span>
        <RouterLink :to="one.path">{{ headOf(one) }}</RouterLink><span class="hint">{{ aboutOf(one) }}</span>
        <OtherSteps :item="one" />
      </li>
    </ul>
  </li>
</template>

<style scoped>
.row {
  display: grid; grid-template-columns: minmax(84px, auto) 84px minmax(0, 1fr) auto; align-items: center; gap: 0 10px; padding: 11px 14px 11px 11px;
  border-top: 1px solid var(--line); border-left: 3px solid transparent;
}
.row.overdue { border-left-color: var(--overdue); background: #fdf5f4; } .row.near { border-left-color: var(--near); }
.clock { display: flex; align-items: center; gap: var(--gap-2); color: var(--ink-2); font-size: 13px; font-weight: 600; white-space: nowrap; }
.overdue > .clock { color: var(--overdue-text); } .near > .clock { color: var(--near-text); } .in-time > .clock { color: var(--in-time-text); }
.what { display: grid; padding: 0; border: 0; background: none; color: var(--ink); font: inherit; text-align: left; text-decoration: none; cursor: pointer; }
.what > * { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.what b { font-size: 14px; font-weight: 600; } .what:hover b { color: var(--accent); }
.what span, .step { color: var(--ink-2); font-size: 12px; }
.ends { display: flex; align-items: center; gap: 10px; font-size: 13px; white-space: nowrap; }
.tag { justify-self: start; padding: 2px 6px; border-radius: 3px; background: #eef1ef; color: var(--ink-2); font-size: 12px; line-height: 16px; }
.errand { background: #e5eefa; color: #25589a; }
.ends :deep(.act) {
  min-width: 92px; height: 30px; padding: 0 8px; border: 1px solid #cfd7d3; border-radius: var(--radius); background: var(--surface); color: var(--ink);
  font-size: 13px; line-height: 28px; text-align: center; text-decoration: none;
}
.ends :deep(.act:hover) { border-color: var(--accent); color: var(--accent); }
.ends :deep(.act.filled) { border-color: var(--accent); background: var(--accent); color: #fff; font-weight: 600; }
.row > .others { grid-column: 3 / -1; }
.items { grid-column: 1 / -1; margin: 6px 0 0; padding: 0; list-style: none; }
.items li { display: flex; align-items: baseline; gap: 10px; padding: 3px 0; font-size: 13px; white-space: nowrap; }
.items .clock { flex: none; width: 78px; font-weight: 400; } .items a { max-width: 55%; flex: none; }
.items li > * { overflow: hidden; text-overflow: ellipsis; }
@media (max-width: 700px) {
  .row { grid-template-columns: minmax(0, 1fr) auto; } .row > .clock, .row > .others { grid-column: 1 / -1; }
  .what > * { white-space: normal; } .tag { display: none; }
}
</style>
