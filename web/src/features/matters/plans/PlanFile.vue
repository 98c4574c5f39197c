<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import type { FormValues } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { perform } from '@/ui/feedback'
import { shortText } from '@/ui/format'
import PlanChart from './PlanChart.vue'
import { byQuarter, quarters, situation, sum, type Line } from './progress'
import QuarterCells from './QuarterCells.vue'

/** Planned, dispatched and completed visits, by county, industry, matter and quarter. */
const id = String(useRoute().params.id)
const session = useSession()
const progress = useLoad(() => get(`/api/year-plans/${id}/progress`))
const byMatter = useLoad(() => get(`/api/year-plans/${id}/matters`))
const byIndustry = useLoad(() => get(`/api/year-plans/${id}/industries`))
useLive('tasks', () => { for (const load of [progress, byMatter, byIndustry]) void load.reload() }, 5000)
const countyProgress = computed(() => progress.data.value ?? [])

/** Users who dispatch tasks may change a draft; users who approve may correct an approved plan. */
const editActionOf = (state: string) =>
  state === 'drafted' && session.may('dispatchTasks') ? { act: 'change', word: '调整' }
  : state === 'approved' && session.may('approveFiling') ? { act: 'revise', word: '更正' } : undefined
const isChangeOpen = ref(false)
const changeForm = ref({ act: 'change', word: '', version: 0, initial: {} as FormValues })
async function openChange(line: Line, state: string) {
  const [first, second, third, fourth] = line.quarters
  const file = await perform(() => get(`/api/year-plans/${id}`))
  if (file) [changeForm.value,
    isChangeOpen.value] = [{ ...editActionOf(state)!, version: file.version, initial: { county: line.name, first, second, third, fourth } }, true]
}
</script>

<template>
  <WorkflowPage :path="`/api/year-plans/${id}`" topic="year-plans" :title="it => `${it.year} 年现场检查计划`"
    :subtitle="it => situation(it.lines, progress.data.value)"
    :state="it => words.PlanState[it.state]" :beside="['change', 'revise']" :looks="{ drop: { danger: true } }"
    :facts="it => [['编制', `${it.madeByName}，${shortText(it.madeAt)}`], ['在产企业', `${sum(it.lines.map(line => line.enterprises))} 家`]]">
    <template #default="{ thing, reload }">
      <h3 class="subheading">各季度进度 <span class="hint">检查人员反馈后计为已检查；线索核查和回头看不在计划内</span></h3>
      <PlanChart :quarters="byQuarter(thing.lines, countyProgress)" />
      <h3 class="subheading">按区县 <span class="hint">已检查 / 计划（家次）；初稿为本级双随机抽查每季度的最低家数，按企业数分配至各区县</span></h3>
      <div class="scroll rolls"><table>
        <thead><tr>
          <th>区县</th><th>在产企业</th><th v-for="quarter in quarters" :key="quarter">{{ quarter }}</th><th v-if="editActionOf(thing.state)">操作</th>
        </tr></thead>
        <tbody><tr v-for="line in thing.lines" :key="line.division">
          <td><RouterLink :to="{ path: '/visits', query: { division: line.division, year: thing.year } }">{{ line.name }}</RouterLink></td>
          <td>{{ line.enterprises }}</td>
          <QuarterCells :planned="line.quarters" :made="countyProgress.find(one => one.division === line.division)" />
          <td v-if="editActionOf(thing.state)"><el-button link type="primary"
            @click="openChange(line, thing.state)">{{ editActionOf(thing.state)!.word }}</el-button></td>
        </tr></tbody>
      </table></div>
      <template v-if="thing.industries.length">
        <h3 class="subheading">按行业 <span class="hint">按事项目录的检查比例另算，供调整时参考，不计入计划总数</span></h3>
        <div class="scroll rolls"><table>
          <thead><tr><th>行业</th><th>涉及企业</th><th v-for="quarter in quarters" :key="quarter">{{ quarter }}</th></tr></thead>
          <tbody><tr v-for="line in thing.industries" :key="line.code">
            <td>{{ line.name }}</td><td>{{ line.sources }}</td>
            <QuarterCells :planned="line.quarters" :made="byIndustry.data.value?.find(one => one.code === line.code)" />
          </tr></tbody>
        </table></div>
      </template>
      <template v-if="thing.matters.length">
        <h3 class="subheading">按检查事项 <span class="hint">一次检查可完成多个事项</span></h3>
        <div class="scroll rolls"><table>
          <thead><tr><th>事项和责任主体</th><th>涉及企业</th><th v-for="quarter in quarters" :key="quarter">{{ quarter }}</th></tr></thead>
          <tbody><tr v-for="line in thing.matters" :key="line.code">
            <td>{{ line.name }}<p class="hint">{{ line.body }}</p></td><td>{{ line.sources }}</td>
            <QuarterCells :planned="line.quarters" :made="byMatter.data.value?.find(one => one.code === line.code)" />
          </tr></tbody>
        </table></div>
      </template>
      <RequestForm v-model:open="isChangeOpen" :path="`/api/year-plans/${id}/${changeForm.act}`" :title="`${changeForm.word}计划`" :verb="changeForm.word"
        :initial="changeForm.initial"
        :extra-body="{ version: changeForm.version }" @done="reload" />
    </template>
  </WorkflowPage>
</template>

<style scoped>
h3 .hint { margin-left: var(--gap-2); font-weight: 400; }
table { width: 100%; font-size: var(--text-table); } th { color: var(--ink-2); font-weight: 400; text-align: left; }
th, table :deep(td) { padding: 7px 12px 7px 0; border-bottom: 1px solid var(--line); white-space: nowrap; }
table td:first-child { white-space: normal; }
</style>
