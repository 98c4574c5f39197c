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

/** A matter in the order of the other system's fields. The button of the next field has the focus, so Enter copies one after the other. */
const props = defineProps<{ entry: Schemas['ListOutsideEntriesRow'] }>()
const emit = defineEmits<{ entered: [], stale: [] }>()
const router = useRouter()
const reports = useSession().may('reportUpward')
const at = `/api/outside-entries/${props.entry.id}` as const
const load = useLoad(() => get(`${at}/sheet`))
const open = computed(() => props.entry.state !== 'entered')
const root = ref<HTMLElement>()
const small = innerWidth < 700

// What was copied counts while it says the same. The place is kept for a reload and for the small window; the texts are not.
const kept = recall<{ id: string, digest: string, headings: string[], last: number }>('copy-sheet')
const copied = ref<Record<string, string>>({})
const isDone = (cell: Cell) => copied.value[cell.heading] === cell.text
const changed = (cell: Cell) => typeof cell.was === 'string'
const cells = computed(() => load.data.value?.cells ?? [])
const wanted = computed(() => cells.value.filter(cell => (props.entry.state === 'changed' ? changed(cell) : cell.text)))
const everything = ref(false)
const shown = computed(() => cells.value.map((cell, place) => ({ cell, place }))
  .filter(({ cell }) => everything.value || wanted.value.includes(cell) || (props.entry.state !== 'changed' && cell.fault)))
const last = ref(-1)
const current = computed(() => (open.value ? wanted.value.find(cell => cells.value.indexOf(cell) > last.value && !isDone(cell)) : undefined))
watch(current, async () => {
  await nextTick()
  if (current.value ?? last.value >= 0) root.value?.querySelector<HTMLElement>(current.value ? '.current .copy' : 'footer input')?.focus()
})

watch(load.data, data => {
  if (!data || kept?.id !== props.entry.id || kept.digest !== data.digest || last.value >= 0) return
  copied.value = Object.fromEntries(data.cells.filter(cell => kept.headings.includes(cell.heading)).map(cell => [cell.heading, cell.text]))
  last.value = kept.last
})

async function copy(cell: Cell, place: number) {
  const text = cell.personal ? (await perform(() => call('POST', `${at}/personal`, { heading: cell.heading })))?.text : cell.text
  if (text === undefined || (text && !await copyText(text, ''))) return
  ;[copied.value, last.value] = [{ ...copied.value, [cell.heading]: cell.text }, place]
  remember('copy-sheet', { id: props.entry.id, digest: load.data.value?.digest, headings: Object.keys(copied.value), last: place })
}

const number = ref(props.entry.outsideNumber ?? '')
async function enter() {
  if (!number.value && last.value < 0 && !await confirmAction('还没有复制任何一项，也没有填编号。确实已经录入对方系统了吗？', '已经录入')) return
  const body = { version: (await get(at)).version, outsideNumber: number.value, seen: load.data.value?.digest ?? null }
  if (await perform(() => call('POST', `${at}/enter`, body).then(() => true), '已登记')) emit('entered')
  else await load.reload().then(() => emit('stale'))
}
const version = ref(0)
const attaching = ref(false)
async function attach() {
  [version.value, attaching.value] = [(await get(at)).version, true]
}
async function makeFile() {
  const made = await perform(() => call('POST', '/api/upward-batches', { form: props.entry.formName }))
  if (made) await router.push(`/upward-batches/${made.id}`)
}
const beside = () => window.open(router.resolve(`/entering?small=${props.entry.id}`).href, 'outside-entry',
  `popup,width=440,height=${screen.availHeight},left=${screen.availWidth - 440},top=0`)

const blank = shallowRef<Cell>()
const supplying = ref(false)
const fit = computed<FieldOverrides>(() => {
  const words = blank.value?.choices ?? []
  const coded = words.length ? { kind: 'choice' as const, choices: Object.fromEntries(words.map(word => [word, word])) } : {}
  return { heading: null, text: { label: blank.value?.heading ?? '', ...coded } }
})
function supply(cell: Cell) {
  [blank.value, supplying.value] = [cell, true]
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <section ref="root" class="sheet" aria-label="按对方的栏目">
        <header>
          <span v-if="open"><b>已完成 {{ wanted.filter(isDone).length }} / {{ wanted.length }} 项</b>，按回车复制下一项</span>
          <el-checkbox v-model="everything">显示全部 {{ data.cells.length }} 栏</el-checkbox>
          <el-button v-if="open && data.takesFile && reports" size="small" @click="makeFile">生成上传的表格</el-button>
          <el-button v-if="open && !small" size="small" @click="beside">缩成小窗</el-button>
        </header>
        <ol>
          <li v-for="{ cell, place } in shown" :key="cell.heading" :class="{ current: cell === current, lacking: cell.fault }">
            <span class="heading"><i>{{ place + 1 }}</i>{{ plainText(cell.heading) }}</span>
            <span class="value">
              <span v-if="cell.text">{{ plainText(cell.word ? `${cell.word}（${cell.text}）` : cell.text) }}</span>
              <span v-else class="hint">{{ changed(cell) ? '请在对方系统里清空' : '本系统没有这一项' }}</span>
              <s v-if="cell.was" class="hint">{{ plainText(cell.was) }}</s>
              <b v-if="cell.fault">{{ plainText(cell.fault) }}</b>
              <span v-if="cell.text && (cell.personal || cell.choices.length)" class="hint">{{ cell.personal ? '复制全文，留记录' : '下拉选择' }}</span>
              <el-button v-if="cell.blank && open" link type="primary" :aria-label="`补填${plainText(cell.heading)}`" @click="supply(cell)">补填</el-button>
            </span>
            <el-button v-if="cell.text || changed(cell)" class="copy" size="small" :type="cell === current ? 'primary' : 'default'" :text="isDone(cell)"
              :aria-label="`复制${plainText(cell.heading)}`" @click="copy(cell, place)">
              {{ isDone(cell) ? '✓ 已复制' : !cell.text ? '已清空' : cell === current ? '复制 ↵' : '复制' }}
            </el-button>
          </li>
        </ol>
        <footer v-if="open">
          <el-input v-model="number" aria-label="对方系统给的编号" placeholder="对方系统给的编号：提交后粘贴到这里" maxlength="100" @keydown.enter="number && enter()" />
          <el-button @click="attach">{{ small ? '截图' : '附回执截图' }}</el-button>
          <el-button type="primary" @click="enter">{{ entry.state === 'changed' ? '登记已更正' : '登记已录入' }}</el-button>
        </footer>
        <p class="hint">登记后，搜这个编号能找到它；事项再有更正或者结案，会重新列入。栏目依据：{{ plainText(data.source) }}</p>
        <PaperLinks :papers="data.papers" />
      </section>
    </template>
  </LoadState>
  <RequestForm v-model:open="supplying" :path="`${at}/supply`" title="补填" verb="保存" :fit="fit" :along="{ heading: blank?.heading }"
    :given="{ text: blank?.personal ? '' : blank?.word ?? blank?.text ?? '' }" next="只用于这个事项。每次都相同的内容，请在报表里写成固定值。" @done="load.reload()" />
  <RequestForm v-model:open="attaching" :path="`${at}/enter`" title="附回执截图" verb="登记已录入" :given="{ outsideNumber: number }"
    :along="{ version, seen: load.data.value?.digest }" @done="emit('entered')" @stale="attach" />
</template>

<style scoped>
header, footer, li { display: flex; align-items: center; gap: var(--gap-2); }
header { position: sticky; top: calc(-1 * var(--gap-4)); z-index: 1; flex-wrap: wrap; background: var(--surface); }
 header > span { flex: 1; min-width: 14em; }
ol { margin: var(--gap-2) 0; padding: 0; list-style: none; }
li { min-height: 36px; padding: 2px var(--gap-2); border-top: 1px solid var(--line); border-left: 3px solid transparent; }
.current { border-left-color: var(--accent); background: var(--accent-soft); } .lacking { border-left-color: var(--near); }
.heading { display: flex; flex: 0 0 32%; color: var(--ink-2); } .heading i { flex: 0 0 1.7em; font-style: normal; }
.value { flex: 1; min-width: 0; overflow-wrap: anywhere; white-space: pre-line; }
.value > * { margin-right: var(--gap-2); } .value b { color: var(--near-text); font-weight: 400; }
footer { position: sticky; bottom: 0; padding: var(--gap-2) 0; background: var(--surface); }
.copy { scroll-margin: 120px; }
</style>
