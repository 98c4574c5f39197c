<script setup lang="ts">
import { useResizeObserver } from '@vueuse/core'
import { inject, ref, watch } from 'vue'
import { routeLocationKey } from 'vue-router'
import ActionButtons from './ActionButtons.vue'
import CorrectionBar from './correct/CorrectionBar.vue'
import DeadlineTag from './DeadlineTag.vue'
import StateTag from './StateTag.vue'
import HistoryList from './HistoryList.vue'
import type { PageAction } from './nextActions'
import type { TimeLineEntry } from './history'
import type { StateWord } from './tone'
import type { Why } from './why'
import { plainText, type Instant } from './format'

export interface FileSection { key: string, title: string, count?: number }

/** The detail page of a source, case, order or officer: head band, sections as anchors, history at the right. */
const props = defineProps<{
  title: string
  /** Number, kind, place: small under the title. */
  subtitle?: string
  state?: StateWord
  due?: Instant | null
  since?: Instant | null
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

function goTo(key: string, behavior: 'smooth' | 'instant' = 'smooth') {
  const section = document.getElementById(`section-${key}`)
  section?.scrollIntoView({ behavior, block: 'start' })
  section?.focus({ preventScroll: true })
}

// A URL that ends in #photos opens at that section. Smooth scrolling would miss it while the tables above are still changing height.
const route = inject(routeLocationKey, undefined)
watch(() => route?.hash, hash => { if (hash) requestAnimationFrame(() => goTo(hash.slice(1), 'instant')) }, { immediate: true, flush: 'post' })

// Every entity with a state machine gets 更正 and 撤回 here. What can be corrected depends on its state.
const thingId = typeof route?.params?.id === 'string' && !route.path.startsWith('/corrections/') ? route.params.id : undefined
const isWithdrawn = ref(false)
const bar = ref<InstanceType<typeof CorrectionBar>>()
watch(() => props.state?.word, () => void bar.value?.reload())
</script>

<template>
  <article class="file-page" :style="{ '--band': `${bandHeight}px` }">
    <header ref="band" class="band">
      <div class="name">
        <h1>{{ plainText(title) }} <StateTag v-if="isWithdrawn" word="已撤回" tone="paused" /><StateTag v-else-if="state" v-bind="state" /></h1>
        <p v-if="subtitle" class="hint">{{ plainText(subtitle) }}</p>
      </div>
      <slot name="head" />
      <DeadlineTag v-if="due !== undefined && !done && !isWithdrawn" :due="due" :since="since" :paused="paused" :provisional="provisional" :why="dueWhy"
        class="clock" />
      <ActionButtons :acts="acts ?? []" @act="key => emit('act', key)"><slot name="acts" /></ActionButtons>
      <CorrectionBar v-if="thingId" :id="thingId" ref="bar" @withdrawn="is => { isWithdrawn = is }" />
    </header>
    <div class="body">
      <nav v-if="sections.length > 1" class="anchors no-print" aria-label="本页各部分">
        <button v-for="section in sections" :key="section.key" type="button" @click="goTo(section.key)">
          {{ section.title }}<small v-if="section.count !== undefined">{{ section.count }}</small>
        </button>
      </nav>
      <div class="sections">
        <section v-for="section in sections" :id="`section-${section.key}`" :key="section.key" class="card" tabindex="-1">
          <h2>{{ section.title }}</h2>
          <slot :name="`section-${section.key}`" />
        </section>
      </div>
      <aside v-if="timeLine" class="card line" aria-label="办理记录"><h2>办理记录</h2><HistoryList :entries="timeLine" /></aside>
    </div>
  </article>
</template>

<style scoped>
.file-page { min-width: 0; }
.band {
  position: sticky; top: 0; z-index: 20; display: flex; flex-wrap: wrap; align-items: center;
  gap: var(--gap-2) var(--gap-4); margin: calc(-1 * var(--gap-4)) calc(-1 * var(--gap-4)) var(--gap-4);
  padding: var(--gap-3) var(--gap-4); background: var(--surface); border-bottom: 1px solid var(--line);
}
.name { flex: 1; min-width: 240px; }
h1 { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); overflow-wrap: anywhere; }
.body { display: flex; align-items: flex-start; gap: var(--gap-4); }
.anchors { position: sticky; top: calc(var(--band) + var(--gap-4)); display: flex; flex-direction: column; flex: none; width: 112px; }
.anchors button { padding: 6px 10px; border: 0; border-left: 2px solid var(--line); background: none; cursor: pointer; color: var(--ink-2); text-align: left; }
.anchors button:hover, .anchors button:focus-visible { border-left-color: var(--accent); color: var(--accent); }
.anchors small { color: var(--ink-3); }
.sections { flex: 1; min-width: 0; display: flex; flex-direction: column; gap: var(--gap-4); }
.sections section { scroll-margin-top: calc(var(--band) + var(--gap-4)); outline: 0; min-width: 0; }
h2 { margin-bottom: var(--gap-3); }
.line { flex: none; width: 280px; }
@media (max-width: 1200px) { .anchors { display: none; } }
@media (max-width: 1000px) { .body { flex-direction: column; align-items: stretch; } .line { width: auto; } .band { position: static; } }
@media print { .band { position: static; } .body { display: block; } .line { width: auto; margin-top: 8mm; } }
</style>
