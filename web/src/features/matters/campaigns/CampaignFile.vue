<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useRoute } from 'vue-router'
import { get, pathOf, take } from '@/api/client'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import { reasonFor, type FormValues, type FieldOverrides } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import CorrectionBar from '@/ui/correct/CorrectionBar.vue'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import LoadState from '@/ui/LoadState.vue'
import type { NextAction } from '@/ui/nextActions'
import PaperLinks from '@/ui/PaperLinks.vue'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { historyOf } from '@/ui/history'
import HistoryList from '@/ui/HistoryList.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useNow } from '@/ui/useNow'
import { dateText, dayText, monthAndDay, plainText, shortText, today, toMillis } from '@/ui/format'
import { openOf, tally, type Narrowing } from './board'
import CampaignMap from './CampaignMap.vue'
import CampaignPlan from './CampaignPlan.vue'
import GroupDays from './GroupDays.vue'
import OpenProblems from './OpenProblems.vue'
import PointTable from './PointTable.vue'
import RingComplaints from './RingComplaints.vue'

/** One campaign: its open problems, their places, and the progress of each group. */
const id = String(useRoute().params.id)
const campaignPath = `/api/campaigns/${id}` as const
const load = useLoad(async () => {
  const [file, board, progress,
    plan] = await Promise.all([get(campaignPath), get(`${campaignPath}/board`), get(`${campaignPath}/progress`), get(`${campaignPath}/plan`)])
  return { file: { ...file, thing: file.thing! }, board, progress, plan, open: openOf(board).length, left: progress.totals.points - progress.totals.done }
})
usePage(() => load.data.value?.file.thing.title)
useLive(['campaigns', 'problems'], () => void load.reload())
useLive(['tasks', 'clues'], () => void load.reload(), 3000)
const campaign = computed(() => load.data.value?.file.thing)
const sites = computed(() => load.data.value?.board.sites ?? [])
const narrowing = ref<Narrowing>({})
const selected = ref('')
const picking = ref(false)
const isWithdrawn = ref(false)
const table = ref<HTMLElement>()
function showPoints(filter: Narrowing) {
  narrowing.value = filter
  table.value?.scrollIntoView({ behavior: 'smooth' })
}

const now = useNow()
const exam = computed(() => sites.value.filter(site => toMillis(site.endsAt) > now.value).sort((a, b) => toMillis(a.beginsAt) - toMillis(b.beginsAt))[0])
const headline = computed(() => {
  if (!exam.value || campaign.value?.state === 'ended') return campaign.value?.title ?? ''
  const day = dateText(exam.value.beginsAt)
  if (toMillis(exam.value.beginsAt) <= now.value) return '正在考试'
  return `${day === today() ? '今天' : day === today(1) ? '明天' : monthAndDay(day)}开考`
})
const joinDistinct = (values: (string | number)[]) => [...new Set(values)].join('、')

const findAction = (key: string) => load.data.value?.file.next.find(one => one.act === key)
// The actions that belong to the approval are shown beside it, and left out of the menu, once the approval is shown.
const menuActions = computed(() => {
  const { needsApproval, approval } = load.data.value?.plan ?? {}
  const inlineActs = ['start', 'endGuest', ...needsApproval || approval ? ['approve', 'file', 'publish'] : []]
  return load.data.value?.file.next.filter(one => !inlineActs.includes(one.act)) ?? []
})
const formAction = shallowRef<{ next: NextAction, initial: FormValues }>()
const isFormOpen = ref(false)
const overrides = computed((): FieldOverrides => {
  const choice = { kind: 'choice' as const, choices: Object.fromEntries(campaign.value?.groups.map(({ name }) => [name, name]) ?? []) }
  if (formAction.value?.next.act === 'share') return { to: choice, from: choice }
  const people = formAction.value?.next.act === 'invite' ? load.data.value?.plan.offered : load.data.value?.plan.guests
  const choices = Object.fromEntries(people?.map(one => [one.personId, `${one.name}（${one.unit}）`]) ?? [])
  return { group: campaign.value?.groups.length ? choice : null, personId: { kind: 'choice', choices } }
})
async function onAction(key: string, initial: FormValues = {}) {
  const next = findAction(key)
  if (!next) return
  if (next.asks !== 'nothing') {
    // A new site usually belongs to the same exam as the last site, so its values are the defaults.
    const { beginsAt = null, endsAt = null, quietHours = '22:00-06:00', radius = 500 } = sites.value[sites.value.length - 1] ?? {}
    ;[formAction.value, isFormOpen.value] = [{ next, initial: { ...key === 'sites' && { beginsAt, endsAt, quietHours, radius }, ...initial } }, true]
    return
  }
  await perform(() => take(campaignPath, key, load.data.value!.file.version), `已${next.word}`)
  await load.reload()
}
function editGroup(name?: string) {
  const one = campaign.value?.groups.find(each => each.name === name)
  void onAction('group', one && { name, members: one.members, duty: one.duty, partners: one.partners ?? '' })
}
function addSiteAt(lon: number, lat: number) {
  picking.value = false
  void onAction('sites', { places: `考点${sites.value.length + 1} ${lon.toFixed(5)} ${lat.toFixed(5)}` })
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: { file, board, progress, plan, open, left } }">
      <header class="head in-row gap-below">
        <div class="name">
          <h1>
            {{ plainText(headline) }}：<span v-if="open" class="bad">{{ open }} 个问题未整改</span>{{ open && left ? '，' : '' }}{{
              left ? `${left} 个点位未检查` : open ? '' : progress.totals.points ? '点位已全部检查，无未整改问题' : '暂无点位' }}
          </h1>
          <p class="hint">
            <StateTag v-if="isWithdrawn" word="已撤回" tone="paused" /><StateTag v-else v-bind="words.CampaignState[file.thing.state]" />
            {{ plainText(headline === file.thing.title ? words.CampaignKind[file.thing.kind].word : file.thing.title) }}
            · {{ dayText(file.thing.from) }} 至 {{ dayText(file.thing.until) }}
            · <template v-if="sites.length">{{ sites.length }} 个考点，周边 {{ joinDistinct(sites.map(site => site.radius)) }} 米，</template>
            共 {{ progress.totals.points }} 个点位
          </p>
        </div>
        <p v-if="file.thing.state !== 'ended' && !isWithdrawn" class="clock">
          <span class="hint">{{ !exam ? '行动结束' : headline === '正在考试' ? `${shortText(exam.endsAt)} 考完` : `${shortText(exam.beginsAt)} 开考` }}</span>
          <DeadlineTag :due="!exam ? file.thing.until : headline === '正在考试' ? exam.endsAt : exam.beginsAt" />
        </p>
        <el-button v-if="findAction('start')?.blocked" type="primary" @click="onAction('approve', { on: today() })">登记批准</el-button>
        <el-button v-else-if="findAction('start')" type="primary" @click="onAction('start')">启动</el-button>
        <el-button v-if="findAction('bulletin')" @click="onAction('bulletin', { from: today(), until: today() })">生成日报</el-button>
        <el-dropdown v-if="menuActions.length" trigger="click" @command="(key: string) => onAction(key)">
          <el-button>更多 ▾</el-button>
          <template #dropdown>
            <el-dropdown-menu><el-dropdown-item v-for="one in menuActions" :key="one.act"
              :command="one.act">{{ one.word }}</el-dropdown-item></el-dropdown-menu>
          </template>
        </el-dropdown>
        <CorrectionBar :id="id" @withdrawn="is => { isWithdrawn = is }" />
      </header>
      <CampaignPlan v-if="!isWithdrawn" :plan="plan" :next="file.next" :from="file.thing.from" :until="file.thing.until" @act="onAction" />
      <div class="board">
        <section class="panel ground">
          <header>
            <h2>{{ file.thing.kind === 'exams' ? '考点与周边' : '点位分布' }}</h2>
            <span v-if="file.thing.kind === 'exams'" class="hint">{{ picking ? '请在地图上点选考点位置' : '范围内的在产单位自动列为点位' }}</span>
            <span class="more" />
            <button v-if="narrowing.site" type="button" class="as-link" @click="narrowing = {}">全部考点</button>
            <template v-if="findAction('sites')">
              <button type="button" class="as-link" @click="picking = !picking">{{ picking ? '取消' : '在图上点选' }}</button>
              <button type="button" class="as-link" @click="onAction('sites')">添加考点</button>
            </template>
            <button type="button" class="as-link"
              @click="showPoints({ site: narrowing.site })">{{ tally(board, { site: narrowing.site }).points }} 个点位 ›</button>
          </header>
          <CampaignMap v-model:by="narrowing" v-model:selected="selected" :board="board" :picking="picking" class="map" @pick="addSiteAt" />
          <footer v-if="sites.length">
            <span>
              <b :class="{ bad: sites.some(site => site.quiet) }">{{ sites.some(site => site.quiet) ? '现在禁噪' : '禁噪' }}</b>
              {{ joinDistinct(sites.filter(site => !narrowing.site || site.id === narrowing.site).flatMap(site => site.quietHours.split('、'))) }}
            </span>
            <span>已排值守 <b>{{ sites.filter(site => site.keeper).length }} / {{ sites.length }}</b></span>
            <span>承诺停工 <b>{{ board.spots.filter(spot => spot.pledgedOn).length }}</b></span>
            <RingComplaints v-if="board.complaints" :board="board" :site="narrowing.site" />
            <RouterLink :to="narrowing.site ? `/exam-sites/${narrowing.site}` : '/exam-sites'" class="more">{{ narrowing.site ? '该考点' : '值守表' }} ›</RouterLink>
          </footer>
        </section>
        <OpenProblems :id="id" v-model:selected="selected" :board="board" @done="load.reload()" />
        <GroupDays :board="board" :campaign="file.thing" :version="file.version" @show="showPoints" @group="editGroup" @done="load.reload()" />
      </div>
      <div ref="table" class="below gap-above">
        <PointTable v-model:by="narrowing" :board="board" :campaign="file.thing" :withheld="tally(board, {}).points < progress.totals.points"
          @done="load.reload()" />
      </div>
      <div class="below pair gap-above">
        <section class="card">
          <h2>行动方案</h2>
          <p class="hint">{{ words.Presence[file.thing.presence].word }} · {{ plainText(file.thing.begunBy) }}发起 {{ plainText(file.thing.hours) }}</p>
          <p class="said written gap-above">{{ plainText(file.thing.scheme) }}</p>
          <p v-for="one in file.thing.groups.filter(each => each.duty)" :key="one.name">{{ plainText(`${one.name}：${one.duty}`) }}</p>
          <p v-if="file.thing.summary" class="said written gap-above"><b>总结</b> {{ plainText(file.thing.summary) }}</p>
          <table v-if="progress.counties.length > 1" class="parts gap-above">
            <thead><tr><th>区县</th><th>点位</th><th>已查</th><th>有问题</th></tr></thead>
            <tbody>
              <tr v-for="one in progress.counties" :key="one.name">
                <td>{{ one.name }}</td><td>{{ one.points }}</td><td>{{ one.done }}</td><td>{{ one.found }}</td>
              </tr>
            </tbody>
          </table>
          <PaperLinks :papers="file.papers" />
        </section>
        <section class="card"><h2>办理记录</h2><HistoryList :entries="historyOf(file.steps)" /></section>
      </div>
      <RequestForm v-if="formAction" v-model:open="isFormOpen" :path="pathOf(campaignPath, formAction.next.act)" :title="formAction.next.word"
        :verb="formAction.next.word" :initial="formAction.initial"
        :own="formAction.next.asks === 'reason' ? reasonFor(formAction.next.word) : undefined"
        :overrides="overrides" :extra-body="{ version: file.version }" :preview="formAction.next.previewPath" @done="load.reload()" @stale="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.head p { margin: 0; }
.name { flex: 1; min-width: 280px; } .bad { color: var(--overdue-text); }
.head .clock { display: flex; flex-direction: column; margin-right: var(--gap-4); }
.board {
  display: grid; grid-template-columns: minmax(0, 13fr) minmax(0, 10fr); grid-template-rows: minmax(0, 4fr) minmax(0, 5fr); gap: var(--gap-3);
  height: calc(100vh - 182px); min-height: 540px;
}
.ground { grid-row: span 2; } .ground .map { flex: 1; border: 0; border-radius: 0; }
.pair { display: grid; grid-template-columns: minmax(0, 13fr) minmax(0, 10fr); gap: var(--gap-3); align-items: start; }
.board > .panel, .below :deep(.panel) {
  display: flex; flex-direction: column; overflow: hidden; background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius);
}
.board :deep(.panel > header), .board :deep(.panel > footer), .below :deep(.panel > header) {
  display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1) var(--gap-3); padding: 10px var(--gap-4); font-size: var(--text-table);
}
.board :deep(.panel > header), .below :deep(.panel > header) { border-bottom: 1px solid var(--line); }
.board :deep(h2), .below :deep(h2) { margin: 0; font-size: 15px; } .board :deep(.more), .below :deep(.more) { margin-left: auto; }
.parts th, .parts td { padding: 3px 20px 3px 0; border-bottom: 1px solid var(--line); text-align: right; font-weight: 400; }
.parts th:first-child, .parts td:first-child { text-align: left; } .parts th { color: var(--ink-2); }
@media (max-width: 1100px) { .board, .pair { grid-template-columns: minmax(0, 1fr); grid-template-rows: none; height: auto; } }
</style>
