<script setup lang="ts">
import { ElMessageBox } from 'element-plus'
import 'element-plus/es/components/message-box/style/css'
import { computed } from 'vue'
import { perform } from '@/ui/feedback'
import { useNow } from '@/ui/useNow'
import { dateText, dayText, plainText, shortText, today, toMillis } from '@/ui/format'
import OtherSteps from './OtherSteps.vue'
import { aboutOf, clockOf, headOf } from './rows'
import { routineOf, type Signing, type SigningRow } from './useSigning'

/** One item to sign: who is waiting and until when, the summary to decide on, and the action. The title opens the item. */
const props = defineProps<{ row: SigningRow, signing: Signing, first: boolean }>()
const now = useNow()
const routine = computed(() => routineOf(props.row))
const title = computed(() => plainText(props.row.brief?.title ?? `${props.row.item.step}：${headOf(props.row.item)}`))
const skipReason = computed(() => props.signing.leftOut.find(one => one.id === props.row.item.id)?.why)
const clock = computed(() => {
  const { item, brief } = props.row
  const usualClock = clockOf(item, now.value)
  if (!item.dueAt) return usualClock
  const lastMoment = toMillis(item.dueAt) - 1000
  if (!brief?.neededBy) return { ...usualClock,
    until: `${dateText(lastMoment) === dateText(lastMoment + 2000) ? shortText(item.dueAt) : dayText(lastMoment)}前` }
  if (usualClock.state === 'overdue') return { ...usualClock, word: `原定${dayText(lastMoment)}` }
  const day = dateText(lastMoment)
  return day === today() ? { state: 'near', word: '今天出发' } : { state: 'in-time', word: `${day === today(1) ? '明天' : dayText(lastMoment)}出发` }
})

async function sendBack() {
  const answer = await ElMessageBox.prompt(`${title.value}。理由将告知经办人，并记入办理记录。`, '退回的理由', {
    confirmButtonText: '退回', cancelButtonText: '取消', inputValidator: value => Boolean(value?.trim()) || '请填写理由',
  }).catch(() => undefined)
  if (answer) await perform(() => props.signing.sendBack(props.row, answer.value.trim()))
}
</script>

<template>
  <li class="line" :class="[clock.state, { first }]">
    <span class="tick">
      <el-checkbox v-if="routine" :model-value="signing.has(row)" :disabled="signing.running" :aria-label="`选择${title}`"
        @change="on => signing.tick([row], Boolean(on))" />
    </span>
    <span class="when">
      <b>{{ clock.word }}</b>
      <span v-if="'until' in clock">{{ clock.until }}</span>
      <span v-if="row.brief?.waiting">{{ plainText(row.brief.waiting) }}</span>
    </span>
    <div class="what">
      <RouterLink :to="row.item.path">{{ title }}</RouterLink>
      <span v-if="row.brief?.tag" class="tag" :class="{ hotline: /^\d/.test(row.brief.tag) }">{{ row.brief.tag }}{{ row.brief.routine ? '' : '，须单独签' }}</span>
      <span v-if="row.brief?.warning" class="tag warning">{{ row.brief.warning }}，须单独签</span>
      <p v-if="row.brief">
        {{ plainText(row.brief.why) }}<b :class="{ warned: row.brief.warning }">{{ plainText(row.brief.decisive) }}</b>{{ plainText(row.brief.rest) }}
      </p>
      <p v-else>{{ aboutOf(row.item) }}</p>
      <p v-if="skipReason ?? row.barred" class="warned" role="status">{{ skipReason ?? row.barred }}</p>
      <OtherSteps :item="row.item" />
    </div>
    <span class="ends">
      <button v-if="routine?.back" type="button" class="as-link" :disabled="signing.running" @click="sendBack">退回</button>
      <button v-if="routine" type="button" class="act" :disabled="signing.running" @click="perform(() => signing.signOne(row))">{{ routine.word }}</button>
      <RouterLink v-else :to="row.item.path" class="act">审阅</RouterLink>
    </span>
  </li>
</template>

<style scoped>
.line {
  display: grid; grid-template-columns: 18px 104px minmax(0, 1fr) 124px; align-items: center; gap: 0 10px; padding: 10px 14px 10px 11px;
  border-top: 1px solid var(--line); border-left: 3px solid transparent;
}
.line.overdue { border-left-color: var(--overdue); background: #fdf5f4; } .line.near { border-left-color: var(--near); background: #fdf9ec; }
.when > * { display: block; } .when b { color: var(--ink-2); font-size: 13px; } .when span { color: var(--ink-2); font-size: 12px; line-height: 17px; }
.overdue .when b { color: var(--overdue-text); } .near .when b { color: var(--near-text); } .in-time .when b { color: var(--in-time-text); }
.what > a { margin-right: 6px; color: var(--ink); font-size: 15px; font-weight: 600; } .what > a:hover { color: var(--accent); }
.what p { margin-top: 2px; font-size: 14px; line-height: 1.55; } .warned { color: var(--near-text); }
.tag { display: inline-block; margin-right: 6px; padding: 0 6px; border-radius: 3px; background: #eef1ef; color: var(--ink-2); font-size: 12px; }
.hotline { background: #e5eefa; color: #25589a; } .warning { background: #fbefcf; color: var(--near-text); }
.ends { display: flex; align-items: center; justify-content: flex-end; font-size: 13px; white-space: nowrap; }
.act {
  width: 84px; height: 30px; margin-left: 12px; padding: 0; border: 1px solid #cfd7d3; border-radius: var(--radius); background: var(--surface);
  color: var(--ink); font: inherit; line-height: 28px; text-align: center; text-decoration: none; cursor: pointer;
}
.act:hover { border-color: var(--accent); color: var(--accent); } .first .act { border-color: var(--accent); background: var(--accent); color: #fff; }
@media (max-width: 700px) {
  .line { grid-template-columns: 18px minmax(0, 1fr); } .what, .ends { grid-column: 2; } .ends { margin-top: 6px; }
  .when > * { display: inline; margin-right: 8px; }
}
</style>
