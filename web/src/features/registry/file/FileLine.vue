<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { Schemas } from '@/api/served'
import FoldLine from '@/ui/FoldLine.vue'
import { dateText, dayName, minuteText, plainText, today } from '@/ui/format'

/** 办理记录: everything that is known of the source, by day, the latest first. */
const props = defineProps<{ lines: readonly Schemas['SourceHappening'][], opensOn?: string }>()
const groups: Record<string, readonly string[]> = {
  监测: ['判定', '监测'], 督办: ['督办', '黄红牌'], 检查: ['举报', '线索', '任务', '笔录', '现场责令改正', '非现场检查', '点位', '问题清单'], 案件: ['案件', '当场处罚', '联动措施'], 档案: [],
}
/** Lists, credit, services and any other kind that no group names belong to the 档案 group. */
const groupOf = (kind: string) => Object.keys(groups).find(group => groups[group]!.includes(kind)) ?? '档案'
/** What the system noted by itself about the file, such as each run of the data checks, is folded. */
const isRoutine = (line: Schemas['SourceHappening']) => line.kind === '档案' && line.who === '系统'
const showsRoutine = ref(false)
const routineCount = computed(() => props.lines.filter(isRoutine).length)
const shownLines = computed(() => props.lines.filter(line => showsRoutine.value || !isRoutine(line)))
const groupFilter = ref('')
watch(() => props.opensOn, group => { if (group && group in groups) groupFilter.value = group }, { immediate: true })
const countOf = (group: string) => shownLines.value.filter(line => groupOf(line.kind) === group).length
// Groups without lines are hidden, not shown as zero: a user who may not see a kind gets no lines of it even if some exist.
const visibleGroups = computed(() => Object.keys(groups).filter(countOf))
const days = computed(() => {
  const linesByDay = new Map<string, typeof props.lines[number][]>()
  for (const line of shownLines.value)
    if (!groupFilter.value || groupOf(line.kind) === groupFilter.value) linesByDay.set(dateText(line.at), [...linesByDay.get(dateText(line.at)) ?? [], line])
  return [...linesByDay]
})
const dayWord = (day: string) => (day === today() ? '今天' : dayName(day))
const looks: Record<string, string> = { 督办: 'order', 线索: 'visit', 任务: 'visit', 笔录: 'visit', 案件: 'case' }
</script>

<template>
  <aside class="card" aria-label="办理记录">
    <h2>办理记录</h2>
    <div class="chips in-row gap-around" role="group" aria-label="记录种类">
      <button type="button" :aria-pressed="!groupFilter" @click="groupFilter = ''">全部 {{ shownLines.length }}</button>
      <button v-for="group in visibleGroups" :key="group" type="button" :aria-pressed="groupFilter === group"
        @click="groupFilter = groupFilter === group ? '' : group">
        {{ group }} {{ countOf(group) }}
      </button>
    </div>
    <p v-if="!lines.length || (groupFilter && !days.length)" class="hint">暂无{{ groupFilter }}记录。</p>
    <template v-for="[day, some] in days" :key="day">
      <h3>{{ dayWord(day) }}</h3>
      <ol class="unmarked">
        <li v-for="line in some" :key="`${line.kind}${line.id}`" :class="[looks[line.kind], line.tone === 'bad' ? 'bad' : '']">
          <time>{{ minuteText(line.at).slice(11) }}</time>
          <div>
            <p class="what">{{ plainText(line.title) }}</p>
            <p class="who">
              <template v-if="line.who">{{ plainText(line.who) }}</template> <RouterLink v-if="line.path" :to="line.path">查看</RouterLink>
            </p>
            <p v-if="line.reason" class="who">{{ plainText(line.reason) }}</p>
          </div>
        </li>
      </ol>
    </template>
    <FoldLine v-if="routineCount" v-model="showsRoutine">系统自动记录 {{ routineCount }} 条</FoldLine>
  </aside>
</template>

<style scoped>
.chips button { padding: 0 9px; border: 1px solid var(--line); border-radius: 11px; background: none; font-size: 12px; line-height: 20px; cursor: pointer; }
.chips button[aria-pressed=true] { border-color: var(--accent); background: var(--accent-soft); color: var(--accent); font-weight: 600; }
h3 { margin: var(--gap-3) 0 4px; font-size: 13px; }
li { position: relative; display: flex; gap: 28px; padding-bottom: var(--gap-3); }
li::before { content: ''; position: absolute; left: 49px; top: 7px; width: 9px; height: 9px; border-radius: 50%; background: var(--paused); }
li:not(:last-child)::after { content: ''; position: absolute; left: 53px; top: 18px; bottom: -6px; border-left: 1px solid var(--line); }
.order::before { background: var(--near); } .visit::before { background: var(--alarm-blue); }
.case::before { background: var(--accent); }
.bad::before { background: var(--overdue); }
time { width: 38px; flex: none; color: var(--ink-2); font-size: 13px; }
p { overflow-wrap: anywhere; }
.who { color: var(--ink-2); font-size: 12px; }
</style>
