<script setup lang="ts">
import { computed } from 'vue'
import { call } from '@/api/client'
import { useSession } from '@/frame/session'
import { perform } from '@/ui/feedback'
import { plainText, today } from '@/ui/format'
import { lastDays, tally, type Board, type Campaign, type Narrowing } from './board'

/** Shows how many points each group checked on each day. A click on a bar or a cell lists its points. */
const props = defineProps<{ board: Board, campaign: Campaign, version: number }>()
const emit = defineEmits<{ show: [by: Narrowing], group: [name?: string], done: [] }>()
const session = useSession()
const mayDispatch = computed(() => session.may('dispatchTasks') && props.campaign.state !== 'ended')
const totals = computed(() => tally(props.board, {}))
const days = computed(() => lastDays(props.campaign, today()).map(day => {
  const lacks = day === today() ? totals.value.left : 0
  return { day, word: day === today() ? '今天' : `${Number(day.slice(8))}日`, lacks, ...tally(props.board, { day }) }
}))
const maxCount = computed(() => Math.max(1, ...days.value.map(one => one.done + one.lacks)))
const barHeight = (count: number) => ({ height: `${count / maxCount.value * 56}px` })
const groups = computed(() => [...props.campaign.groups, { name: '', members: '', partners: null }]
  .map(({ name, members, partners }) => ({
    name, people: [members, partners].filter(Boolean).join('、'), ...tally(props.board, { group: name }),
    cells: days.value.map(({ day }) => ({ day, done: tally(props.board, { group: name, day }).done })),
  }))
  .filter(one => one.name || one.points))
const cellStyle = (count: number) => ({ background: `rgba(31, 111, 92, ${count ? 0.1 + 0.3 * count / maxCount.value : 0.03})` })

/** Suggests moving half of the busiest group's waiting points to a group that has finished. */
const rebalance = computed(() => {
  const [busiestGroup] = groups.value.filter(one => one.name).sort((a, b) => b.waiting - a.waiting)
  const freeGroup = groups.value.find(one => one.name && one.points && !one.left)
  return busiestGroup && freeGroup && busiestGroup.waiting > 1
    ? { from: busiestGroup.name, to: freeGroup.name, count: Math.floor(busiestGroup.waiting / 2), left: busiestGroup.left } : undefined
})
async function sharePoints() {
  const { from, to, count } = rebalance.value!
  await perform(() => call('POST', `/api/campaigns/${props.campaign.id}/share`, { version: props.version, from, to, count }), `已分给${to}`)
  emit('done')
}
</script>

<template>
  <section class="panel">
    <header>
      <h2>各组每日检查数量</h2><span class="hint">已查 {{ totals.done }} / {{ totals.points }}</span>
      <button v-if="mayDispatch" type="button" class="as-link more" @click="emit('group')">添加检查组 ›</button>
    </header>
    <div class="rows">
      <table>
        <thead>
          <tr class="bars">
            <td class="hint key"><p><i class="found" />发现问题</p><p><i />未发现问题</p></td>
            <td v-for="one in days" :key="one.day">
              <button type="button" :aria-label="`${one.word}检查 ${one.done} 个，发现问题 ${one.found} 个`" @click="emit('show', { day: one.day })">
                <b v-if="one.lacks" class="near">差 {{ one.lacks }}</b><b v-else>{{ one.done }}</b>
                <i v-if="one.lacks" class="lacks" :style="barHeight(one.lacks)" />
                <i class="found" :style="barHeight(one.found)" /><i :style="barHeight(one.done - one.found)" />
              </button>
            </td>
            <td colspan="2" />
          </tr>
          <tr><th>检查组</th><th v-for="one in days" :key="one.day">{{ one.word }}</th><th class="sum">已查</th><th class="sum">未改/问题</th></tr>
        </thead>
        <tbody>
          <tr v-for="one in groups" :key="one.name">
            <td class="name">
              <button v-if="mayDispatch && one.name" type="button" title="调整成员" @click="emit('group', one.name)"><b>{{ plainText(one.name) }}</b></button>
              <b v-else>{{ plainText(one.name) || '未分组' }}</b>
              <p v-if="one.name" class="hint" :title="plainText(one.people)">{{ plainText(one.people) || '暂无成员' }}</p>
            </td>
            <td v-for="cell in one.cells" :key="cell.day">
              <button type="button" class="cell" :style="cellStyle(cell.done)" :aria-label="`${one.name || '未分组'} ${cell.day} 检查 ${cell.done} 个`"
                @click="emit('show', { group: one.name, day: cell.day })">{{ cell.done || '' }}</button>
            </td>
            <td class="sum">
              <button type="button" @click="emit('show', { group: one.name })"><b :class="{ near: one.left }">{{ one.done }}</b> / {{ one.points }}</button>
            </td>
            <td class="sum">
              <button type="button" @click="emit('show', { group: one.name, mark: 'open' })">
                <b :class="{ bad: one.open }">{{ one.open }}</b> / {{ one.problems }}
              </button>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <footer v-if="rebalance && mayDispatch" class="help">
      <span>{{ plainText(rebalance.from) }}剩余 {{ rebalance.left }} 个点位；{{ plainText(rebalance.to) }}已查完</span>
      <el-button size="small" class="more" @click="sharePoints">分配 {{ rebalance.count }} 个给{{ plainText(rebalance.to) }}</el-button>
    </footer>
  </section>
</template>

<style scoped>
.rows { flex: 1; min-height: 0; overflow-y: auto; } table { width: 100%; font-size: var(--text-table); }
th { padding: 4px 2px; background: var(--page); color: var(--ink-2); font-size: 12px; font-weight: 400; white-space: nowrap; }
td { width: 44px; padding: 2px; text-align: center; } tbody tr { border-top: 1px solid var(--line); }
th:first-child, td:first-child { width: auto; max-width: 0; padding-left: var(--gap-4); text-align: left; white-space: nowrap; }
.name p { overflow: hidden; text-overflow: ellipsis; }
.sum { width: 72px; text-align: right; white-space: nowrap; } .sum:last-child { padding-right: var(--gap-4); }
td button { padding: 0; border: 0; background: none; color: inherit; font: inherit; cursor: pointer; } td .cell { display: block; width: 42px; height: 28px; }
.bars td { padding-top: var(--gap-2); padding-bottom: 0; vertical-align: bottom; white-space: nowrap; }
.bars button { display: block; width: 100%; } .bars i { display: block; width: 26px; margin: 0 auto; background: #5f988a; }
.bars .key i { display: inline-block; width: 9px; height: 9px; margin-right: 6px; } .bars i.found { background: var(--overdue); }
.bars i.lacks { border: 1px dashed var(--near); background: none; }
.near { color: var(--near-text); } .bad { color: var(--overdue-text); } .help { background: #fdf6e3; }
</style>
