<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { asProblem } from '@/api/problem'
import ConfirmReading from './confirm/ConfirmReading.vue'
import type { Proposal } from './confirm/proposal'
import { checkPageCount, readableFiles } from './limits'
import type { ReadPage } from './page'
import ReadingState from './ReadingState.vue'
import type { ReadFile } from './scanText'
import { useReading } from './useReading'

/** The one way in which a paper's values enter a form: choose files, read them, propose values, and have each confirmed. */
const props = defineProps<{
  /** The button and the heading, such as 识别营业执照. */
  word: string
  verb: string
  hint?: string
  /** Several photos are the pages of one paper, in the order of their names. */
  multiple?: boolean
  propose: (pages: ReadPage[]) => Proposal[] | Promise<Proposal[]>
  /** Leaves out the proposals that do not apply, which then need no confirmation. */
  applies?: (proposal: Proposal) => boolean
  /** Why the confirmed values cannot be taken yet. */
  heldBack?: string
  /** What is wrong according to the confirmed values. It takes the place of the heading. */
  finding?: string
  finish: (proposals: Proposal[], files: ReadFile[]) => unknown
}>()
defineSlots<{ button?: (props: { choose: () => void, busy: boolean }) => unknown, above?: () => unknown, below?: () => unknown, aside?: () => unknown }>()
const proposals = defineModel<Proposal[]>({ default: () => [] })
const { progress, fault, read, cancel } = useReading()
const files = shallowRef<ReadFile[]>()
const isFinishing = ref(false)
const joinPages = (some: ReadFile[]) => some.flatMap(each => each.pages).map((page, at) => ({ ...page, number: at + 1 }))
const shown = computed(() => proposals.value.filter(each => props.applies?.(each) ?? true))

async function readFiles([file, ...rest]: File[], done: ReadFile[] = []): Promise<void> {
  await read(file, async pages => {
    const all = [...done, { file, pages }]
    checkPageCount(joinPages(all).length + rest.length)
    if (rest.length > 0) return readFiles(rest, all)
    const found = await props.propose(joinPages(all))
    if (found.length === 0) fault.value = '未识别出所需内容。请核对文件是否选对、是否清晰完整，或手工录入。'
    else [proposals.value, files.value] = [found, all]
  })
}

// The field does not join the page, so that a form's own file field stays its only one.
const picker = Object.assign(document.createElement('input'), { type: 'file', accept: readableFiles, multiple: props.multiple })
const choose = () => picker.click()
picker.onchange = () => {
  const chosen = [...picker.files ?? []].sort((one, other) => one.name.localeCompare(other.name, 'zh', { numeric: true }))
  picker.value = ''
  if (chosen.length > 0) void readFiles(chosen)
}

function settle(key: string, change: Partial<Proposal>) {
  proposals.value = proposals.value.map(each => (each.key === key ? { ...each, ...change } : each))
}

async function takeConfirmed() {
  isFinishing.value = true
  fault.value = ''
  try {
    await props.finish(shown.value, files.value!)
    files.value = undefined
  }
  catch (thrown) { fault.value = asProblem(thrown).message }
  finally { isFinishing.value = false }
}
</script>

<template>
  <div class="in-row-wide">
    <slot name="button" :choose="choose" :busy="!!progress">
      <button type="button" class="choose" :disabled="!!progress" @click="choose">{{ word }}</button>
    </slot>
    <span v-if="hint && !progress && !fault" class="note">{{ hint }}</span>
    <ReadingState v-if="!files" :progress="progress" :fault="fault" @cancel="cancel" />
    <ConfirmReading v-else :title="word" :verb="verb" :pages="joinPages(files)" :proposals="shown" :held-back="heldBack" :fault="fault" :busy="isFinishing"
      :finding="finding" @settle="settle" @finish="takeConfirmed" @cancel="files = undefined">
      <template #above><slot name="above" /></template>
      <template #below><slot name="below" /></template>
      <template v-if="$slots.aside" #aside><slot name="aside" /></template>
    </ConfirmReading>
  </div>
</template>

<style scoped>
.choose {
  padding: 5px 15px; border: 1px solid var(--accent); border-radius: 4px; background: var(--surface); color: var(--accent); font: inherit; cursor: pointer;
}
.choose:disabled { opacity: 0.5; }
.note { color: var(--ink-2); font-size: 0.93em; }
</style>
