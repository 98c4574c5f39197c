<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { words } from '@/api/words'
import ProblemStep from '@/features/matters/rectification/ProblemStep.vue'
import { useSession } from '@/frame/session'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { dayText, plainText } from '@/ui/format'
import { openOf, type Board, type Finding } from './board'

/** The problems of a campaign that are not closed, numbered as their diamonds on the map. */
const props = defineProps<{ id: string, board: Board }>()
const selected = defineModel<string>('selected', { required: true })
const emit = defineEmits<{ done: [] }>()
const mayTriage = useSession().may('triageClues')
const mayDispatch = useSession().may('dispatchTasks')
const router = useRouter()
const openProblems = computed(() => openOf(props.board))
const list = ref<HTMLElement>()
watch(selected, () => nextTick(() => list.value?.querySelector('.chosen')?.scrollIntoView({ block: 'nearest' })))

function placeOf({ pointId, target }: Finding) {
  const spot = props.board.spots.find(one => one.point.id === pointId)
  const site = props.board.sites.find(one => one.id === spot?.siteId)
  return site ? `${target} · 距${site.name} ${spot!.metres} 米` : target
}
const statusText = ({ state, owner, handedTo }: Finding) =>
  (state === 'handedOver' ? `已移交${handedTo ?? ''}` : [words.ProblemState[state].word, owner].filter(Boolean).join(' · '))

function recheckText({ found, state, crew, visitOn }: NonNullable<Finding['recheck']>) {
  if (found !== null) return found ? '复查仍有问题' : '复查未发现问题'
  return visitOn && (state === 'dispatched' || state === 'accepted') ? `${crew.join('、')} ${dayText(visitOn)}复查` : `复查：${words.TaskState[state].word}`
}
async function recheck(problem: Finding) {
  if (!await confirmAction(`为“${plainText(problem.target)}”发起复查任务，随后指定人员和日期。不占用年度检查次数。`, '派人复查')) return
  const task = await perform(() => call('POST', `/api/campaigns/${props.id}/rechecks`, { problemId: problem.id }))
  emit('done')
  if (task) await router.push(`/tasks/${task.id}?act=dispatch`)
}
</script>

<template>
  <section class="panel problems">
    <header>
      <h2>未整改问题</h2>
      <span class="hint">共发现 {{ board.problems.length }} 个，已整改 {{ board.problems.length - openProblems.length }} 个</span>
      <RouterLink to="/problems" class="more">全局的交办问题 ›</RouterLink>
    </header>
    <ol v-if="openProblems.length" ref="list">
      <li v-for="(one, at) in openProblems" :key="one.id" :class="{ chosen: one.pointId === selected }">
        <button type="button" class="figure" :aria-label="`在地图上查看第 ${at + 1} 个问题`" @click="selected = one.pointId ?? ''"><span>{{ at + 1 }}</span></button>
        <div>
          <RouterLink :to="`/problems/${one.id}`" class="matter">{{ plainText(one.matter) }}</RouterLink>
          <p class="hint">{{ plainText(placeOf(one)) }}</p>
          <p class="hint">
            <b v-if="one.inQuietHours" class="quiet fault">禁噪时段内发现 · </b>{{ plainText(statusText(one)) }}
            <DeadlineTag v-if="one.mendBy && one.state !== 'mended'" :due="one.mendBy" />
            <template v-if="one.recheck"> · <RouterLink :to="`/tasks/${one.recheck.taskId}`">{{ plainText(recheckText(one.recheck)) }}</RouterLink></template>
            <template v-else-if="mayDispatch"> · 尚未安排复查</template>
          </p>
        </div>
        <div v-if="mayTriage" class="steps">
          <el-button v-if="mayDispatch && one.recheck?.found !== null" size="small" @click="recheck(one)">派人复查</el-button>
          <ProblemStep v-if="one.state === 'listed'" :id="one.id" act="assign" word="交办" @done="emit('done')" />
          <ProblemStep v-if="one.state === 'mended'" :id="one.id" act="close" word="销号" @done="emit('done')" />
          <ProblemStep v-else-if="one.state !== 'handedOver'" :id="one.id" act="handOver" word="发函移交" :primary="at === 0" @done="emit('done')" />
        </div>
      </li>
    </ol>
    <p v-else class="hint none">{{ board.problems.length ? '发现的问题均已整改销号。' : '尚未发现问题。' }}</p>
  </section>
</template>

<style scoped>
ol { flex: 1; min-height: 0; margin: 0; padding: 0; overflow-y: auto; list-style: none; }
li { display: flex; align-items: center; gap: var(--gap-3); padding: var(--gap-3) var(--gap-4); border-bottom: 1px solid var(--line); }
li.chosen { background: #fbeeec; } li > div:first-of-type { flex: 1; min-width: 0; }
.matter { display: block; overflow: hidden; color: var(--ink); font-weight: 600; text-overflow: ellipsis; white-space: nowrap; }
.figure { flex: none; width: 20px; height: 20px; padding: 0; border: 0; background: var(--overdue); cursor: pointer; transform: rotate(45deg); }
.figure span { display: block; color: #fff; font-size: 12px; font-weight: 600; transform: rotate(-45deg); }
.steps { display: flex; flex: none; } .none { padding: var(--gap-6); text-align: center; }
</style>
