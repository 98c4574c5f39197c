<script setup lang="ts">
import { computed, nextTick, ref, shallowRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import type { FieldOverrides } from '@/ui/formOptions'
import { copyText } from '@/ui/copyText'
import LoadState from '@/ui/LoadState.vue'
import PaperLinks from '@/ui/PaperLinks.vue'
import { recall, remember } from '@/ui/remembered'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

type Cell = Schemas['ReadCopySheetCell']

/** Shows a matter in the order of the other system's fields. The next field's button has the focus, so Enter copies the fields one after another. */
const props = defineProps<{ entry: Schemas['ListOutsideEntriesRow'] }>()
const emit = defineEmits<{ entered: [], stale: [] }>()
const router = useRouter()
const mayReport = useSession().may('reportUpward')
const entryPath = `/api/outside-entries/${props.entry.id}` as const
const load = useLoad(() => get(`${entryPath}/sheet`))
const isPending = computed(() => props.entry.state !== 'entered')
const root = ref<HTMLElement>()
const isSmallWindow = innerWidth < 700

// A field counts as copied while its text is unchanged. Progress is stored for a reload and for the small window; the texts are not stored.
const savedProgress = recall<{ id: string, digest: string, headings: string[], last: number }>('copy-sheet')
const copiedTexts = ref<Record<string, string>>({})
const isDone = (cell: Cell) => copiedTexts.value[cell.heading] === cell.text
const isChanged = (cell: Cell) => typeof cell.was === 'string'
const cells = computed(() => load.data.value?.cells ?? [])
const cellsToCopy = computed(() => cells.value.filter(cell => (props.entry.state === 'changed' ? isChanged(cell) : cell.text)))
const showAll = ref(false)
const shownCells = computed(() => cells.value.map((cell, place) => ({ cell, place }))
  .filter(({ cell }) => showAll.value || cellsToCopy.value.includes(cell) || (props.entry.state !== 'changed' && cell.fault)))
const lastCopied = ref(-1)
const nextCell = computed(() => (isPending.value ? cellsToCopy.value.find(cell => cells.value.indexOf(cell) > lastCopied.value && !isDone(cell)) : undefined))
watch(nextCell, async () => {
  await nextTick()
  if (nextCell.value ?? lastCopied.value >= 0) root.value?.querySelector<HTMLElement>(nextCell.value ? '.current .copy' : 'footer input')?.focus()
})

watch(load.data, data => {
  if (!data || savedProgress?.id !== props.entry.id || savedProgress.digest !== data.digest || lastCopied.value >= 0) return
  copiedTexts.value = Object.fromEntries(data.cells.filter(cell => savedProgress.headings.includes(cell.heading)).map(cell => [cell.heading, cell.text]))
  lastCopied.value = savedProgress.last
})

async function copy(cell: Cell, place: number) {
  const text = cell.personal ? (await perform(() => call('POST', `${entryPath}/personal`, { heading: cell.heading })))?.text : cell.text
  if (text === undefined || (text && !await copyText(text, ''))) return
  ;[copiedTexts.value, lastCopied.value] = [{ ...copiedTexts.value, [cell.heading]: cell.text }, place]
  remember('copy-sheet', { id: props.entry.id, digest: load.data.value?.digest, headings: Object.keys(copiedTexts.value), last: place })
}

const number = ref(props.entry.outsideNumber ?? '')
async function markEntered() {
  if (!number.value && lastCopied.value < 0 && !await confirmAction('尚未复制任何一项，也未填写编号。是否确已录入对方系统？', '已录入')) return
  const body = { version: (await get(entryPath)).version, outsideNumber: number.value, seen: load.data.value?.digest ?? null }
  if (await perform(() => call('POST', `${entryPath}/enter`, body).then(() => true), '已登记')) emit('entered')
  else await load.reload().then(() => emit('stale'))
}
const version = ref(0)
const isAttachOpen = ref(false)
async function openAttachForm() {
  [version.value, isAttachOpen.value] = [(await get(entryPath)).version, true]
}
async function makeFile() {
  const batch = await perform(() => call('POST', '/api/upward-batches', { form: props.entry.formName }))
  if (batch) await router.push(`/upward-batches/${batch.id}`)
}
const openSmallWindow = () => window.open(router.resolve(`/entering?small=${props.entry.id}`).href, 'outside-entry',
  `popup,width=440,height=${screen.availHeight},left=${screen.availWidth - 440},top=0`)

const blankCell = shallowRef<Cell>()
const isSupplyOpen = ref(false)
const overrides = computed<FieldOverrides>(() => {
  const words = blankCell.value?.choices ?? []
  const choiceField = words.length ? { kind: 'choice' as const, choices: Object.fromEntries(words.map(word => [word, word])) } : {}
  return { heading: null, text: { label: blankCell.value?.heading ?? '', ...choiceField } }
})
function openSupplyForm(cell: Cell) {
  [blankCell.value, isSupplyOpen.value] = [cell, true]
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <section ref="root" class="sheet" aria-label="按对方的栏目">
        <header>
          <span v-if="isPending"><b>已完成 {{ cellsToCopy.filter(isDone).length }} / {{ cellsToCopy.length }} 项</b>，按回车复制下一项</span>
          <el-checkbox v-model="showAll">显示全部 {{ data.cells.length }} 栏</el-checkbox>
          <el-button v-if="isPending && data.takesFile && mayReport" size="small" @click="makeFile">生成上传的表格</el-button>
          <el-button v-if="isPending && !isSmallWindow" size="small" @click="openSmallWindow">缩成小窗</el-button>
        </header>
        <ol class="unmarked gap-around">
          <li v-for="{ cell, place } in shownCells" :key="cell.heading" :class="{ current: cell === nextCell, lacking: cell.fault }">
            <span class="heading"><i>{{ place + 1 }}</i>{{ plainText(cell.heading) }}</span>
            <span class="value">
              <span v-if="cell.text">{{ plainText(cell.word ? `${cell.word}（${cell.text}）` : cell.text) }}</span>
              <span v-else class="hint">{{ isChanged(cell) ? '请在对方系统中清空' : '本系统无此项' }}</span>
              <s v-if="cell.was" class="hint">{{ plainText(cell.was) }}</s>
              <b v-if="cell.fault">{{ plainText(cell.fault) }}</b>
              <span v-if="cell.text && (cell.personal || cell.choices.length)" class="hint">{{ cell.personal ? '复制全文，留存记录' : '下拉选择' }}</span>
              <el-button v-if="cell.blank && isPending" link type="primary" :aria-label="`补填${plainText(cell.heading)}`"
                @click="openSupplyForm(cell)">补填</el-button>
            </span>
            <el-button v-if="cell.text || isChanged(cell)" class="copy" size="small" :type="cell === nextCell ? 'primary' : 'default'" :text="isDone(cell)"
              :aria-label="`复制${plainText(cell.heading)}`" @click="copy(cell, place)">
              {{ isDone(cell) ? '✓ 已复制' : !cell.text ? '已清空' : cell === nextCell ? '复制 ↵' : '复制' }}
            </el-button>
          </li>
        </ol>
        <footer v-if="isPending">
          <el-input v-model="number" aria-label="对方系统给的编号" placeholder="对方系统给的编号：提交后粘贴到此处" maxlength="100" @keydown.enter="number && markEntered()" />
          <el-button @click="openAttachForm">{{ isSmallWindow ? '截图' : '附回执截图' }}</el-button>
          <el-button type="primary" @click="markEntered">{{ entry.state === 'changed' ? '登记已更正' : '登记已录入' }}</el-button>
        </footer>
        <p class="hint">登记后，可按该编号搜索；事项更正或结案后将重新列入。栏目依据：{{ plainText(data.source) }}</p>
        <PaperLinks :papers="data.papers" />
      </section>
    </template>
  </LoadState>
  <RequestForm v-model:open="isSupplyOpen" :path="`${entryPath}/supply`" title="补填" verb="保存" :overrides="overrides"
    :extra-body="{ heading: blankCell?.heading }"
    :initial="{ text: blankCell?.personal ? '' : blankCell?.word ?? blankCell?.text ?? '' }" next="仅用于该事项。每次均相同的内容，请在报表中设为固定值。" @done="load.reload()" />
  <RequestForm v-model:open="isAttachOpen" :path="`${entryPath}/enter`" title="附回执截图" verb="登记已录入" :initial="{ outsideNumber: number }"
    :extra-body="{ version, seen: load.data.value?.digest }" @done="emit('entered')" @stale="openAttachForm" />
</template>

<style scoped>
header, footer, li { display: flex; align-items: center; gap: var(--gap-2); }
header { position: sticky; top: calc(-1 * var(--gap-4)); z-index: 1; flex-wrap: wrap; background: var(--surface); }
 header > span { flex: 1; min-width: 14em; }
li { min-height: 36px; padding: 2px var(--gap-2); border-top: 1px solid var(--line); border-left: 3px solid transparent; }
.current { border-left-color: var(--accent); background: var(--accent-soft); } .lacking { border-left-color: var(--near); }
.heading { display: flex; flex: 0 0 32%; color: var(--ink-2); } .heading i { flex: 0 0 1.7em; font-style: normal; }
.value { flex: 1; min-width: 0; overflow-wrap: anywhere; white-space: pre-line; }
.value > * { margin-right: var(--gap-2); } .value b { color: var(--near-text); font-weight: 400; }
footer { position: sticky; bottom: 0; padding: var(--gap-2) 0; background: var(--surface); }
.copy { scroll-margin: 120px; }
</style>
