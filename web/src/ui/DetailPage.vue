<script setup lang="ts">
import { useResizeObserver } from '@vueuse/core'
import { computed, inject, nextTick, ref, watch } from 'vue'
import { routeLocationKey } from 'vue-router'
import ActionButtons from './ActionButtons.vue'
import CorrectionBar from './correct/CorrectionBar.vue'
import { deadlineEnd } from './clock'
import DeadlineTag from './DeadlineTag.vue'
import FoldLine from './FoldLine.vue'
import ProgressStrip from './ProgressStrip.vue'
import StateTag from './StateTag.vue'
import HistoryList from './HistoryList.vue'
import type { PageAction } from './nextActions'
import type { TimeLineEntry } from './history'
import { leadIn, type Progress } from './progress'
import { useNow } from './useNow'
import type { StateWord } from './tone'
import type { Why } from './why'
import { factText, plainText, type Instant } from './format'

export interface FileSection {
  key: string
  title: string
  /** How many rows it has. Sections with none share one line. */
  count?: number
  /** Shows only its title until it is opened. */
  folded?: boolean
}

/** The detail page of a source, case, order or officer: who must do what by when, the steps, the sections, and the history at the right. */
const props = defineProps<{
  title: string
  /** Number, kind, place: small under the title. */
  subtitle?: string
  state?: StateWord
  progress?: Progress
  /** The deadline of the whole. That of the awaited step comes with `progress`. */
  due?: Instant | null
  paused?: boolean
  /** The deadline no longer runs, and is not shown. The state says whether the entity itself is finished. */
  done?: boolean
  provisional?: boolean
  /** The calculation of the deadline, or a function that fetches it. */
  dueWhy?: Why | (() => Promise<Why>)
  acts?: readonly PageAction[]
  sections: readonly FileSection[]
  timeLine?: readonly TimeLineEntry[]
}>()
const emit = defineEmits<{ act: [key: string] }>()

// The head band grows when a long title wraps; the sticky elements below it move accordingly.
const band = ref<HTMLElement>()
const bandHeight = ref(72)
useResizeObserver(band, () => { bandHeight.value = band.value?.offsetHeight ?? 72 })

const showsEmpty = ref(false)
const unfolded = ref<Record<string, boolean>>({})
const emptySections = computed(() => props.sections.filter(section => section.count === 0))
const filledSections = computed(() => props.sections.filter(section => section.count !== 0))
const shownSections = computed(() => [...filledSections.value, ...showsEmpty.value ? emptySections.value : []])

async function goTo(key: string, behavior: 'smooth' | 'instant' = 'smooth') {
  unfolded.value[key] = true
  showsEmpty.value ||= emptySections.value.some(section => section.key === key)
  await nextTick()
  const section = document.getElementById(`section-${key}`)
  section?.scrollIntoView({ behavior, block: 'start' })
  section?.focus({ preventScroll: true })
}

// A URL that ends in #photos opens at that section. Smooth scrolling would miss it while the tables above are still changing height.
const route = inject(routeLocationKey, undefined)
watch(() => route?.hash, hash => { if (hash) requestAnimationFrame(() => void goTo(hash.slice(1), 'instant')) }, { immediate: true, flush: 'post' })

// Every entity with a state machine gets 更正 and 撤回 here. What can be corrected depends on its state.
const thingId = typeof route?.params?.id === 'string' && !route.path.startsWith('/corrections/') ? route.params.id : undefined
const isWithdrawn = ref(false)
const bar = ref<InstanceType<typeof CorrectionBar>>()
watch(() => props.state?.word, () => void bar.value?.reload())

const now = useNow()
const turn = computed(() => (isWithdrawn.value ? undefined : props.progress?.turns[0]))
const showsDue = computed(() => props.due !== undefined && !props.done && !isWithdrawn.value)
/** The awaited step has a deadline other than that of the whole, or none. Then the latter stands beside the title. */
const isDueApart = computed(() => turn.value !== undefined
  && !(turn.value.dueAt && props.due && Math.abs(deadlineEnd(turn.value.dueAt) - deadlineEnd(props.due)) < 60_000))
const otherPage = computed(() => (turn.value?.path !== route?.path && !props.acts?.some(act => act.key === turn.value?.act) ? turn.value?.path : undefined))
</script>

<template>
  <article class="file-page" :style="{ '--band': `${bandHeight}px` }">
    <header ref="band" class="band">
      <div class="name" :class="{ led: turn }">
        <p v-if="turn" class="lead no-print">{{ plainText(leadIn(turn, now)) }}<b :class="{ mine: turn.mine }">{{ turn.step }}</b></p>
        <div class="about">
          <h1>{{ plainText(title) }} <StateTag v-if="isWithdrawn" word="已撤回" tone="paused" /><StateTag v-else-if="state" v-bind="state" /></h1>
          <p v-if="subtitle" class="hint">{{ plainText(factText(subtitle)) }}</p>
          <p v-if="showsDue && isDueApart && due" class="hint">
            办理期限 <DeadlineTag :due="due" :paused="paused" :provisional="provisional" :why="dueWhy" />
          </p>
          <slot name="head" />
        </div>
      </div>
      <DeadlineTag v-if="showsDue && !isDueApart" :due="due" :paused="paused" :provisional="provisional" :why="dueWhy" class="clock" />
      <DeadlineTag v-else-if="turn?.dueAt" :due="turn.dueAt" class="clock" />
      <RouterLink v-if="otherPage" :to="otherPage" class="no-print">去办理 ›</RouterLink>
      <ActionButtons :acts="acts ?? []" :turns="progress?.turns" @act="key => emit('act', key)"><slot name="acts" /></ActionButtons>
      <CorrectionBar v-if="thingId" :id="thingId" ref="bar" @withdrawn="is => { isWithdrawn = is }" />
    </header>
    <ProgressStrip v-if="progress && state && !isWithdrawn && progress.passed.length > (turn ? 0 : 1)" :progress="progress" :state="state" />
    <div class="body">
      <nav v-if="filledSections.length > 5" class="anchors no-print" aria-label="本页各部分">
        <button v-for="section in filledSections" :key="section.key" type="button" @click="goTo(section.key)">{{ section.title }}</button>
      </nav>
      <div class="sections">
        <section v-for="section in shownSections" :id="`section-${section.key}`" :key="section.key" class="card" tabindex="-1">
          <h2>
            {{ section.title }} <small v-if="section.count">{{ section.count }}</small>
            <button v-if="section.folded" type="button" class="as-link no-print" :aria-expanded="Boolean(unfolded[section.key])"
              @click="unfolded[section.key] = !unfolded[section.key]">{{ unfolded[section.key] ? '收起' : '展开' }}</button>
          </h2>
          <slot v-if="!section.folded || unfolded[section.key]" :name="`section-${section.key}`" />
        </section>
        <FoldLine v-if="emptySections.length" v-model="showsEmpty">暂无内容：{{ emptySections.map(section => section.title).join('、') }}</FoldLine>
      </div>
      <aside v-if="timeLine" class="card line" aria-label="办理记录"><h2>办理记录</h2><HistoryList :entries="timeLine" /></aside>
    </div>
  </article>
</template>

<style scoped>
.file-page { min-width: 0; }
.band {
  position: sticky; top: 0; z-index: 20; display: flex; flex-wrap: wrap; align-items: center;
  gap: var(--gap-2) var(--gap-4); margin: calc(-1 * var(--gap-4)) calc(-1 * var(--gap-4)) var(--gap-3);
  padding: var(--gap-3) var(--gap-4); background: var(--surface); border-bottom: 1px solid var(--line);
}
.name { flex: 1; min-width: 240px; }
.lead { font-size: 22px; font-weight: 700; line-height: 1.4; overflow-wrap: anywhere; }
.mine { color: var(--accent); }
.about { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--gap-2); }
.band .clock { font-size: 16px; }
@media screen { .led h1 { font-size: 15px; } }
h1 { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); overflow-wrap: anywhere; }
.body { display: flex; align-items: flex-start; gap: var(--gap-3); }
.anchors { position: sticky; top: calc(var(--band) + var(--gap-4)); display: flex; flex-direction: column; flex: none; width: 112px; }
.anchors button { padding: 6px 10px; border: 0; border-left: 2px solid var(--line); background: none; cursor: pointer; color: var(--ink-2); text-align: left; }
.anchors button:hover, .anchors button:focus-visible { border-left-color: var(--accent); color: var(--accent); }
.sections { flex: 1; min-width: 0; display: flex; flex-direction: column; gap: var(--gap-3); }
.sections section { scroll-margin-top: calc(var(--band) + var(--gap-4)); outline: 0; min-width: 0; }
h2 { display: flex; align-items: baseline; gap: var(--gap-2); } h2:not(:last-child) { margin-bottom: var(--gap-3); }
h2 small, h2 button { font-size: 13px; font-weight: 400; } h2 small { color: var(--ink-2); } h2 button { margin-left: auto; }
.line { flex: none; width: 300px; }
@media (max-width: 1200px) { .anchors { display: none; } }
@media (max-width: 1000px) { .body { flex-direction: column; align-items: stretch; } .line { width: auto; } .band { position: static; } }
@media print { .band { position: static; } .body { display: block; } .line { width: auto; margin-top: 8mm; } }
</style>
