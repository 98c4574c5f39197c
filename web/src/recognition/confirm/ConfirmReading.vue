<script setup lang="ts">
import { computed, nextTick, onBeforeUnmount, onMounted, ref } from 'vue'
import type { ReadPage } from '../page'
import OriginalPage from './OriginalPage.vue'
import type { Proposal } from './proposal'
import ProposalRow from './ProposalRow.vue'

/** Fills the window with the paper and its proposed values, each of which a person confirms, corrects or leaves out. It uses no component library,
 * because the phone shows it too. */
const props = defineProps<{
  title: string, verb: string, pages: ReadPage[], proposals: Proposal[], finding?: string, heldBack?: string, fault?: string, busy?: boolean
}>()
const emit = defineEmits<{ settle: [key: string, change: Partial<Proposal>], finish: [], cancel: [] }>()
defineSlots<{ above?: () => unknown, below?: () => unknown, aside?: () => unknown }>()

const pictures = props.pages.map(page => ({ ...page, address: URL.createObjectURL(page.picture) }))
onBeforeUnmount(() => { for (const { address } of pictures) URL.revokeObjectURL(address) })
const [dialog, list] = [ref<HTMLDialogElement>(), ref<HTMLElement>()]
onMounted(() => dialog.value?.showModal())

const pageNumber = ref(props.proposals[0]?.place?.page ?? 1)
const current = ref<string>()
const isLeaving = ref(false)
const openCount = computed(() => props.proposals.filter(each => each.state === 'open').length)
const confirmedCount = computed(() => props.proposals.filter(each => each.state === 'confirmed').length)
const hindrance = computed(() => (openCount.value > 0 ? `还有${openCount.value}项待确认` : props.heldBack ?? (confirmedCount.value ? '' : '尚无已确认的内容')))

function showOnPage({ key, place }: Proposal) {
  current.value = key
  pageNumber.value = place?.page ?? pageNumber.value
}

function focusRow(key?: string) {
  const row = list.value?.querySelectorAll('li')[props.proposals.findIndex(each => each.key === key)]
  row?.querySelector<HTMLElement>('input.value, button')?.focus()
}

async function settle(proposal: Proposal, change: Partial<Proposal>) {
  emit('settle', proposal.key, change)
  await nextTick()
  // On a phone the keyboard would cover the next cut-out.
  if (matchMedia('(pointer: coarse)').matches) return
  focusRow(props.proposals.slice(props.proposals.findIndex(each => each.key === proposal.key)).find(each => each.state === 'open')?.key)
}

/** Keys do not reach the form around the dialog, and an Enter that is held down confirms only one value. */
function guardKey(event: KeyboardEvent) {
  if (event.key !== 'Enter') return
  if ((event.target as Element).matches('input')) event.preventDefault()
  if (event.repeat || event.isComposing) event.stopPropagation()
}

function leave() {
  if (confirmedCount.value === 0 || isLeaving.value) emit('cancel')
  isLeaving.value = true
}
</script>

<template>
  <dialog ref="dialog" :aria-label="title" @cancel.prevent="leave" @close="emit('cancel')" @keydown.capture="guardKey" @keydown.stop>
    <div class="frame">
      <h2 :class="{ finding }">{{ finding ?? title }}<span v-if="openCount">{{ finding ? '；' : '：' }}还有{{ openCount }}项待您确认</span></h2>
      <div :class="['panes', { three: $slots.aside }]">
        <OriginalPage v-model="pageNumber" class="pane" :pages="pictures" :proposals="proposals" :current="current" @pick="focusRow" />
        <section class="pane" aria-label="识别结果">
          <header>
            <b>识别结果</b><span class="quiet">识别可能有误，每项均须对照原件确认</span>
            <span role="status">已确认 {{ confirmedCount }} / {{ proposals.length }}</span>
          </header>
          <slot name="above" />
          <ol class="unmarked" ref="list">
            <template v-for="(proposal, at) in proposals" :key="proposal.key">
              <h3 v-if="proposal.section !== proposals[at - 1]?.section">{{ proposal.section }}</h3>
              <ProposalRow :proposal="proposal" :count="at + 1" :picture="proposal.place && pictures[proposal.place.page - 1]"
                @focusin="showOnPage(proposal)" @settle="settle(proposal, $event)" />
            </template>
          </ol>
          <slot name="below" />
        </section>
        <aside v-if="$slots.aside" class="pane"><slot name="aside" /></aside>
      </div>
      <footer>
        <span v-if="fault" class="fault" role="alert">{{ fault }}</span>
        <span v-else class="quiet">{{ hindrance }}</span>
        <button type="button" @click="leave">{{ isLeaving ? '放弃已确认的内容' : '取消' }}</button>
        <button type="button" class="finish" :disabled="!!hindrance || busy" @click="emit('finish')">{{ verb }}</button>
      </footer>
    </div>
  </dialog>
</template>

<style scoped>
dialog {
  position: fixed; top: 0; left: 0; width: 100%; max-width: none; height: 100%; max-height: none; margin: 0; padding: 0; border: 0;
  background: var(--page); color: var(--ink); line-height: 1.5; text-align: left; white-space: normal;
}
.frame { display: grid; grid-template-rows: auto minmax(0, 1fr) auto; gap: 12px; height: 100%; padding: 16px; }
h2 { font-size: 20px; }
.finding { color: var(--overdue-text, var(--bad)); }
h2 span { color: var(--near-text, var(--near)); }
.panes { display: grid; grid-template-columns: minmax(0, 4fr) minmax(0, 5fr); gap: 12px; }
.three { grid-template-columns: minmax(0, 4fr) minmax(0, 7fr) minmax(0, 3fr); }
.pane { overflow: auto; border: 1px solid var(--line); border-radius: 4px; background: var(--surface); }
aside { display: flex; flex-direction: column; }
.pane :deep(header) { display: flex; flex-wrap: wrap; align-items: center; gap: 0 8px; padding: 10px 12px; border-bottom: 1px solid var(--line); }
.frame :deep(.quiet) { flex: 1; color: var(--ink-2); font-size: 0.93em; }
h3 { padding: 4px 12px; background: var(--page); color: var(--ink-2); font-size: 1em; }
footer { display: flex; align-items: center; justify-content: flex-end; gap: 12px; }
footer button { padding: 9px 20px; border: 1px solid var(--edge, #cfd7d3); border-radius: 4px; background: var(--surface); font: inherit; cursor: pointer; }
footer .finish:enabled { border-color: var(--accent); background: var(--accent); color: var(--on-accent, #fff); }
footer .finish:disabled { color: var(--ink-2); opacity: 0.6; cursor: default; }
.fault { flex: 1; color: var(--overdue-text, var(--bad)); }
@media (max-width: 900px) {
  .frame { padding: 8px; }
  .panes { display: block; overflow: auto; }
  .pane { margin-bottom: 8px; }
  .pane:first-child { max-height: 40vh; }
}
</style>
