<script setup lang="ts">
import { computed, ref, useId, watch } from 'vue'
import { call, download, get } from '@/api/client'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import { confirmAction, perform, useBusy } from '@/ui/feedback'
import { DAY, dateText, plainText, today, toMillis } from '@/ui/format'
import { useFollowingLoad } from '@/ui/useLoad'
import SheetTable from './SheetTable.vue'
import SheetTabs from './SheetTabs.vue'
import { placeKey, type Cell, type Entry } from './workbook'

/** A form filled for one period. A figure opens its rows, and what the clerk types is saved when he leaves its cell. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ named: [name: string], setUp: [] }>()
const mayType = useSession().may('fillForms')
const day = ref<string>()
const load = useFollowingLoad(() => get(`/api/upward-forms/workbooks/${props.id}/filled`, { day: day.value }))
watch(load.data, form => { if (form) emit('named', form.name) })

const sheetAt = ref(0)
const isCorrecting = ref(false)
const sheet = computed(() => load.data.value?.sheets[sheetAt.value])
const entries = computed(() => load.data.value?.entries ?? [])
const byPlace = computed(() => new Map(entries.value.filter(entry => entry.sheet === sheet.value?.index).map(entry => [placeKey(entry), entry])))
const open = computed(() => entries.value.filter(entry => entry.isOpen))
const partial = computed(() => open.value.filter(entry => entry.counted !== null))
const openCounts = computed(() => open.value.filter(entry => entry.isCount && entry.counted === null && entry.sheet === sheet.value?.index))
const openSheets = computed(() =>
  (load.data.value?.sheets ?? []).filter(one => open.value.some(entry => entry.row > 0 && entry.sheet === one.index)).map(one => one.name))

const entryOf = (cell: Cell) => byPlace.value.get(placeKey(cell))
const isInput = (entry: Entry) => mayType && entry.key !== null && (entry.isOpen || entry.typed !== null || isCorrecting.value)
function toneOf(cell: Cell) {
  const entry = entryOf(cell)
  return entry?.isOpen ? 'asked' : entry?.typed ? 'typed' : typeof entry?.counted === 'number' ? 'counted' : undefined
}

const nextDay = computed(() => {
  const form = load.data.value
  if (!form || form.end >= today()) return undefined
  return dateText(toMillis(form.end) + DAY)
})

// A reload must not take away what is being typed into the next cell, so that is held here.
const drafts = ref<Record<string, string>>({})
let saving: Promise<unknown> = Promise.resolve()
function save(texts: { key: string, text: string }[]) {
  const body = { day: load.data.value!.from, texts }
  saving = saving.then(async () => {
    await perform(() => call('PUT', `/api/upward-forms/workbooks/${props.id}/answers`, body))
    await load.reload()
    drafts.value = Object.fromEntries(Object.entries(drafts.value).filter(([key, text]) => !texts.some(one => one.key === key && one.text === text)))
  })
}
const choicesId = useId()
const inputOf = (entry: Entry) => ({
  'value': drafts.value[entry.key!] ?? entry.typed ?? '',
  'aria-label': entry.label,
  'maxlength': 500,
  'list': entry.choices.length ? `${choicesId}-${placeKey(entry)}` : undefined,
  'onInput': (event: Event) => { drafts.value[entry.key!] = (event.target as HTMLInputElement).value },
  'onChange': (event: Event) => save([{ key: entry.key!, text: (event.target as HTMLInputElement).value }]),
})
async function adoptPartial() {
  if (await confirmAction(`有 ${partial.value.length} 个单元格的统计数因记录不全可能不准确。是否确认无其他记录，按系统数填写？`, '采用'))
    save(partial.value.map(entry => ({ key: entry.key!, text: String(entry.counted) })))
}
async function stateNoughts() {
  if (await confirmAction(`本工作表还有 ${openCounts.value.length} 格数字未填。确认这些事项本期均未发生，全部填 0？`, '全部填0'))
    save(openCounts.value.map(entry => ({ key: entry.key!, text: '0' })))
}
const { busy: isDownloading, run } = useBusy()
async function saveFile() {
  await saving
  if (open.value.length && !await confirmAction(`还有 ${open.value.length} 项未填，文件中这些项留空，相关合计显示“未填齐”，在Excel或WPS中补填后自动算出。`, '下载')) return
  await run(() => download(`/api/upward-forms/workbooks/${props.id}/file`, { day: load.data.value?.from }))
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <header>
        <h1>{{ plainText(data.name) }}</h1>
        <el-button @click="day = dateText(toMillis(data.from) - DAY)">上一期</el-button>
        <b role="status">{{ load.loading.value ? '正在统计…' : data.period }}</b>
        <el-button :disabled="!nextDay" @click="day = nextDay">下一期</el-button>
        <el-button v-if="mayType && data.mine" @click="emit('setUp')">设置取数</el-button>
        <el-button type="primary" :loading="isDownloading" @click="saveFile">下载填好的表格</el-button>
      </header>
      <p class="in-row-wide gap-above">
        <span v-if="open.length">
          还有 <b>{{ open.length }}</b> 项需要填写{{ data.sheets.length > 1 && openSheets.length ? `（${openSheets.join('、')}）` : '' }}。未发生的事项请填0，所填内容仅用于本期。
        </span>
        <span v-else>本期已填齐。点击数字可查看所统计的记录。</span>
        <el-button v-if="mayType && partial.length" size="small" @click="adoptPartial">采用系统数（{{ partial.length }} 格）</el-button>
        <el-button v-if="mayType && openCounts.length > 1" size="small" @click="stateNoughts">其余数字填0（{{ openCounts.length }} 格）</el-button>
        <el-checkbox v-if="mayType" v-model="isCorrecting">改写数字、补填空项</el-checkbox>
      </p>
      <ul v-if="data.notes.length" class="hint">
        <li v-for="note in data.notes" :key="note">{{ plainText(note) }}</li>
      </ul>
      <p v-if="mayType" class="in-row-wide gap-above">
        <label v-for="entry in entries.filter(one => one.row === 0)" :key="entry.label">
          {{ plainText(entry.label) }} <input class="head" v-bind="inputOf(entry)">
        </label>
      </p>
      <SheetTabs v-model="sheetAt" :sheets="data.sheets" :legend="{ counted: '系统统计', asked: '待填写', typed: '人工填写' }" />
      <SheetTable v-if="sheet" :sheet="sheet" :tone-of="toneOf">
        <template #default="{ cell }">
          <template v-if="!entryOf(cell)">{{ cell.text }}</template>
          <template v-for="entry in [entryOf(cell)!]" v-else :key="entry.label">
            <template v-if="isInput(entry)">
              <input v-bind="inputOf(entry)" :title="entry.note ?? entry.label" :placeholder="entry.isOpen ? cell.text : undefined">
              <datalist v-if="entry.choices.length" :id="inputOf(entry).list">
                <option v-for="choice in entry.choices" :key="choice" :value="choice" />
              </datalist>
              <RouterLink v-if="entry.path && entry.counted !== null" class="hint" :to="entry.path">系统数 {{ entry.counted }}</RouterLink>
            </template>
            <template v-else-if="entry.isIncomplete">{{ Number.parseFloat(cell.text) ? cell.text : '' }}<span class="hint">未填齐</span></template>
            <RouterLink v-else-if="entry.path && entry.typed === null && cell.text" :to="entry.path">{{ cell.text }}</RouterLink>
            <span v-else :title="entry.note ?? undefined">{{ cell.text }}</span>
          </template>
        </template>
      </SheetTable>
    </template>
    <template #way><el-button v-if="mayType" @click="emit('setUp')">设置取数</el-button></template>
  </LoadState>
</template>

<style scoped src="./head.css"></style>
<style scoped>
ul { margin: 0; padding-left: var(--gap-4); }
input { width: 100%; height: 26px; border: 0; background: transparent; font: inherit; text-align: inherit; }
input.head { width: 160px; padding: 0 var(--gap-2); border: 1px solid var(--paused); border-radius: var(--radius); }
a.hint, span.hint { display: block; font-size: 12px; }
</style>
