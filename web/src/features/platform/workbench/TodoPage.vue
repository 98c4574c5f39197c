<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { boxes, useInbox, type BoxKey } from '@/features/platform/inbox/boxes'
import OtherPosts from '@/features/platform/inbox/OtherPosts.vue'
import { useFunctions } from '@/frame/functions'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useNow } from '@/ui/useNow'
import { monthAndDay, today, weekdayOf } from '@/ui/format'
import { firstStepOf } from './firstSteps'
import { byKind, gather, headlineOf, isLate, plainSection } from './rows'
import SideCards from './SideCards.vue'
import SigningSections from './SigningSections.vue'
import SignTogether from './SignTogether.vue'
import { routineOf, useSigning } from './useSigning'
import WorkFinder from './WorkFinder.vue'
import WorkSections from './WorkSections.vue'

/** 我的待办. Its counts are the server's, as on the badge and the phone, however many rows are loaded. The address names the box, and `q` opens the search. */
const FirmCards = defineAsyncComponent(() => import('@/features/platform/home/FirmCards.vue'))
const [session, inbox, functions, route, router, now] = [useSession(), useInbox(), useFunctions(), useRoute(), useRouter(), useNow()]
const onlyReads = session.post?.role === 'superiorReader'
const isHead = session.may('triageClues') || onlyReads
const box = computed(() => boxes.find(one => one.key === (route.query.box ?? (onlyReads && 'team'))) ?? boxes[0]!)
const isTodo = computed(() => box.value.key === 'todo')
const finds = computed(() => route.query.q !== undefined)
const [kind, showsAll] = [ref(''), ref(false)]
const show = (key: BoxKey, q?: string) => router.replace({ query: { box: key, q } })

const load = useLoad<Schemas['ListSigningAnswer']>(async () => {
  const { key, isHistory } = box.value
  if (key === 'team') return { rows: [], rest: await get('/api/workbench/team') }
  if (isTodo.value && session.may('approveFiling') && !finds.value && !showsAll.value) return get('/api/workbench/signing')
  const size = showsAll.value ? 2000 : isHistory && !finds.value ? 50 : undefined
  return { rows: [], rest: await get('/api/workbench/box', { box: key, kind: kind.value || undefined, size }) }
})
const uncounted = useLoad(() => get('/api/workbench/uncounted'))
const trips = useLoad(() => get('/api/workbench/visits'), session.may('inspect'))
const signing = useSigning(computed(() => load.data.value?.rows ?? []), load.reload)
watch([box, finds], () => { [kind.value, showsAll.value, load.data.value] = ['', false, undefined] })
watch([box, finds, kind, showsAll], load.reload)
useLive('inbox', () => void load.reload())
useLive(isHead ? ['inbox', 'turns'] : 'inbox', () => { void uncounted.reload(); if (box.value.key === 'team') void load.reload() }, 5_000)
if (session.may('inspect')) useLive(['inbox', 'tasks'], () => void trips.reload())

const items = computed(() => load.data.value?.rest.items ?? [])
// Nothing is signalled when a deadline passes, so the counts are fetched again whenever another row becomes late.
watch(() => items.value.filter(item => isLate(item, now.value)).length, () => void inbox.ask())
const days = computed(() => ({ now: now.value, today: today(), visits: new Map(trips.data.value?.items.map(trip => [trip.id, trip.on])) }))
const sections = computed(() => {
  if (isTodo.value) return gather(items.value, days.value, uncounted.data.value?.coming)
  return box.value.key === 'team' ? byKind(items.value, now.value) : plainSection(box.value.word, items.value, box.value.shows)
})
const headline = computed(() => {
  if (!isTodo.value || !load.data.value || finds.value) return inbox.own ? `共 ${inbox.own} 件待办` : '我的待办'
  return headlineOf(inbox.own, signing.rows.map(row => row.item), items.value, days.value)
})
const counts = computed<Partial<Record<BoxKey, number | null>>>(() => ({ ...inbox.counts, waiting: uncounted.data.value?.allWaiting ?? 0 }))
const isOffered = (key: BoxKey) => (key === 'team' ? isHead : key !== 'overdue' && counts.value[key] !== 0)
const tabs = computed(() => boxes.filter(one => one === box.value || one.key === 'todo' || isOffered(one.key)))
const firstStep = computed(() => (isTodo.value && session.post?.role ? firstStepOf(session.post.role, functions.value) : undefined))

function moveFocus(event: Event, among: string, offset: number) {
  const all = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>(among)]
  all[all.indexOf(event.target as HTMLElement) + offset]?.focus()
}
</script>

<template>
  <div class="todo">
    <header>
      <h1><template v-if="inbox.counts.overdue"><RouterLink to="/?box=overdue">{{ inbox.counts.overdue }} 件已逾期</RouterLink>，</template>{{ headline }}</h1>
      <span class="hint">{{ monthAndDay(today()) }} 周{{ '一二三四五六日'[weekdayOf(today()) - 1] }}</span>
    </header>
    <section class="work" aria-label="我的待办">
      <div class="bar">
        <div role="tablist" aria-label="事项分类" @keydown.right="moveFocus($event, 'button', 1)" @keydown.left="moveFocus($event, 'button', -1)">
          <button v-for="one in tabs" :key="one.key" type="button" role="tab" :aria-selected="one === box" @click="show(one.key)">
            {{ one.word }} {{ counts[one.key] || '' }}
          </button>
        </div>
        <button v-if="finds || items.length > 1 || signing.rows.length > 1" type="button" class="as-link" @click="show(box.key, finds ? undefined : '')">
          {{ finds ? '退出查找' : box.key === 'waiting' ? '查找和批量提醒' : '查找和批量办理' }}
        </button>
      </div>
      <OtherPosts v-if="session.switchesPosts" />
      <LoadState v-slot="{ data }" :load="load" :rows="8">
        <div @keydown.down.prevent="moveFocus($event, '.what', 1)" @keydown.up.prevent="moveFocus($event, '.what', -1)">
          <WorkFinder v-if="finds" v-model:kind="kind" :box="box" :items="items" :words="String(route.query.q ?? '')" @done="load.reload()" />
          <template v-else>
            <SigningSections :signing="signing" />
            <div v-if="!items.length && !signing.rows.length" class="quiet">
              <h2>{{ box.empty }}</h2>
              <p v-if="firstStep">{{ firstStep.why }}</p>
              <el-button v-if="firstStep" type="primary" @click="router.push(firstStep.path)">{{ firstStep.word }}</el-button>
            </div>
            <WorkSections :sections="sections" :quiet="signing.rows.length > 0" @done="load.reload()" />
          </template>
        </div>
        <p v-if="data.rest.total > items.length" class="beyond hint">
          另有 {{ data.rest.total - items.length }} 件未列出。
          <button v-if="!showsAll && box.key !== 'team'" type="button" class="as-link" @click="showsAll = true">显示更多</button>
        </p>
      </LoadState>
    </section>
    <aside :class="{ wide: session.post?.enterpriseId || (session.may('reviewData') && !isHead) }">
      <SignTogether v-if="signing.rows.some(routineOf) || signing.leftOut.length" :signing="signing" />
      <FirmCards v-if="session.post?.enterpriseId" />
      <SideCards v-else-if="session.may('readCases')" :trips="trips.data.value" :uncounted="uncounted.data.value" />
    </aside>
  </div>
</template>

<style scoped>
.todo { display: grid; grid-template-columns: minmax(0, 1fr) auto; align-items: start; gap: var(--gap-3) 0; margin-top: -4px; }
header { display: flex; flex-wrap: wrap; grid-column: 1 / -1; align-items: baseline; justify-content: space-between; gap: 2px var(--gap-4); }
h1 { font-size: 22px; line-height: 1.4; } h1 a { color: var(--overdue-text); }
.work { background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
.bar { display: flex; flex-wrap: wrap; align-items: baseline; justify-content: space-between; padding: 0 14px; } .bar > button { font-size: 13px; }
[role=tab] {
  margin-right: 20px; padding: 12px 0 10px; border: 0; border-bottom: 2px solid transparent; background: none; color: var(--ink-2); cursor: pointer;
}
[role=tab][aria-selected=true] { border-bottom-color: var(--accent); color: var(--accent); font-weight: 600; }
.quiet { padding: 60px 24px; border-top: 1px solid var(--line); text-align: center; }
.quiet h2 { font-size: 18px; } .quiet p { margin: var(--gap-4) 0 var(--gap-3); }
.beyond { padding: 10px 14px; border-top: 1px solid var(--line); }
aside { --card: 350px; align-self: stretch; } .wide { --card: 460px; }
aside > :deep(section) { width: var(--card); margin: 0 0 var(--gap-3) var(--gap-3); }
@media (max-width: 1100px) { .todo { grid-template-columns: minmax(0, 1fr); } aside > :deep(section) { width: auto; margin-left: 0; } }
@media (max-width: 700px) { [role=tablist] { overflow-x: auto; white-space: nowrap; } .bar > button { margin: 8px 0 8px auto; } }
</style>
