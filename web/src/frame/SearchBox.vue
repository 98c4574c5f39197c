<script setup lang="ts">
import { Document, Grid, Help, OfficeBuilding, Plus, Reading, Search, User } from '@element-plus/icons-vue'
import { useEventListener } from '@vueuse/core'
import { ElMessage } from 'element-plus'
import { computed, nextTick, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import CodeLink from '@/ui/CodeLink.vue'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import { recall, remember } from '@/ui/remembered'
import { pressWhenShown } from './search/acts'
import MarkedText from './search/MarkedText.vue'
import { wordsOf, type Result } from './search/results'
import SearchPreview from './search/SearchPreview.vue'
import { useSearch } from './search/useSearch'

const router = useRouter()
const { typed, text, only, sections, counts, more, answers, problem, asking } = useSearch()
const icons = { 办理: Plus, 事项: Document, 污染源: OfficeBuilding, 人员: User, 扫描件: Document, 功能: Grid, 法条: Reading, 帮助: Help }
const isApple = /Mac|iPhone|iPad/.test(navigator.platform)
const open = ref(false)
const input = ref<HTMLInputElement>()
const recent = ref<string[]>([])
const words = computed(() => wordsOf(text.value))
const results = computed(() => sections.value.flatMap(each => each.results))
// The selected result is tracked by its key, so that a late response does not move the selection to another line.
const pickedKey = ref<string>()
const activeResult = computed(() => results.value.find(each => each.key === pickedKey.value) ?? results.value[0])
const idOf = (result: Result) => `hit-${results.value.indexOf(result)}`
const matters = computed(() => answers.value.matters)
let enterPending = false

watch([text, only], () => { pickedKey.value = undefined; enterPending = false }, { flush: 'sync' })
watch(asking, now => { if (!now && enterPending) void openResult(activeResult.value) })

function openSearch() {
  recent.value = recall<string[]>('searched') ?? []
  open.value = true
}

// The dialog takes the focus first; this moves the focus to the field, so that the user can type at once.
const takeFocus = () => setTimeout(() => { input.value?.focus(); input.value?.select() })

async function openResult(result: Result | undefined) {
  enterPending = false
  if (!result) return
  remember('searched', [text.value, ...recent.value.filter(each => each !== text.value)].slice(0, 5))
  open.value = false
  await router.push(result.path)
  if (result.act?.button) await pressWhenShown(result.act.button)
  if (result.act?.choose) ElMessage({ message: result.act.choose, duration: 6_000 })
}

// An Enter that ends pinyin input opens nothing. An Enter pressed before the results arrive waits for them.
function onEnter(event: KeyboardEvent) {
  if (event.isComposing) return
  if (asking.value && pickedKey.value === undefined) enterPending = true
  else void openResult(activeResult.value)
}

function moveSelection(by: number) {
  const all = results.value
  if (activeResult.value) pickedKey.value = all[(all.indexOf(activeResult.value) + by + all.length) % all.length]!.key
  void nextTick(() => document.querySelector('.search-hits [aria-selected=true]')?.scrollIntoView?.({ block: 'nearest' }))
}

function onShortcut(event: KeyboardEvent) {
  if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'k') {
    event.preventDefault()
    // The shortcut is ignored while a form is open, because a result would open behind the form.
    if (![...document.querySelectorAll('.el-dialog .form-page, .el-drawer .form-page')].some(form => form.getClientRects().length > 0)) openSearch()
  }
}
useEventListener('keydown', onShortcut)
</script>

<template>
  <button type="button" class="search-opener" @click="openSearch">
    <el-icon><Search /></el-icon>
    <span class="words">搜索<span>企业、文号、功能或要办的事</span></span>
    <kbd>{{ isApple ? '⌘' : 'Ctrl' }} K</kbd>
  </button>
  <el-dialog v-model="open" class="search-dialog" width="min(1000px, 94vw)" top="8px" :show-close="false" append-to-body aria-label="搜索"
    @open-auto-focus="takeFocus" @close="enterPending = false">
    <template #header>
      <div class="search-line">
        <el-icon :size="20"><Search /></el-icon>
        <input ref="input" v-model="typed" type="text" placeholder="企业、文号、人员、功能、法条，或要办的事" aria-label="搜索内容" autocomplete="off" maxlength="60"
          role="combobox" aria-expanded="true" aria-controls="search-hits" :aria-activedescendant="activeResult && idOf(activeResult)"
          @keydown.down.prevent="moveSelection(1)" @keydown.up.prevent="moveSelection(-1)" @keydown.enter.prevent="onEnter">
        <span class="hint">仅搜索您有权查看的内容</span>
        <kbd>Esc</kbd>
      </div>
    </template>
    <div v-if="counts.length" class="chips">
      <button type="button" :aria-pressed="!only" @click="only = undefined">全部 {{ counts.reduce((sum, each) => sum + each.count, 0) }}{{ more }}</button>
      <button v-for="{ sort, count } in counts" :key="sort" type="button" :aria-pressed="only === sort" @click="only = sort">
        {{ sort }} {{ count }}{{ sort === '事项' ? more : '' }}
      </button>
    </div>
    <div v-show="activeResult" class="panes">
      <div id="search-hits" class="search-hits" role="listbox" aria-label="搜索结果" tabindex="-1">
        <ul v-for="section in sections" :key="section.heading" role="group" :aria-label="section.heading">
          <li class="heading" role="presentation">{{ section.heading }}<a v-if="section.more" @click="only = section.sort">全部 ›</a></li>
          <li v-for="result in section.results" :id="idOf(result)" :key="result.key" role="option" :aria-selected="result === activeResult"
            @mousemove="pickedKey = result.key" @click="openResult(result)">
            <el-icon :size="16"><component :is="icons[result.sort]" /></el-icon>
            <span class="lines">
              <span class="title"><MarkedText :text="result.title" :words="words" /></span>
              <span v-if="result.below" class="below"><MarkedText :text="result.below" :words="words" /></span>
            </span>
            <span class="state">{{ result.state }} <DeadlineTag v-if="result.dueAt" :due="result.dueAt" /></span>
          </li>
        </ul>
      </div>
      <SearchPreview v-if="activeResult" :result="activeResult" :words="words" @open="openResult(activeResult)" />
    </div>
    <p v-if="problem" class="note bad">{{ problem.title }}；{{ problem.detail }}（<CodeLink :code="problem.code" />）</p>
    <p v-else-if="text && !activeResult" class="note" role="status">
      {{ asking ? '正在查找…' : `未找到“${text}”。请缩短关键词，或输入编号的后几位。举报人的姓名和电话不参与搜索。` }}
    </p>
    <p v-else-if="only === '事项' && matters && matters.total > matters.hits.length && !asking" class="note">
      共 {{ matters.total }} 件（{{ matters.kinds.map(each => `${each.kind} ${each.count}`).join('、') }}），列出前 {{ matters.hits.length }} 件。增加关键词可缩小范围。
    </p>
    <div v-if="recent.length" class="chips recent">
      <span class="hint">最近搜索</span>
      <button v-for="each in recent" :key="each" type="button" @click="typed = each; input?.focus()">{{ each }}</button>
    </div>
    <p class="keys hint"><span><kbd>↑</kbd> <kbd>↓</kbd> 选择 <kbd>回车</kbd> 打开</span><span>可输入编号后几位或名称的拼音首字母</span></p>
  </el-dialog>
</template>

<style scoped>
.search-opener {
  display: flex; align-items: center; gap: var(--gap-2); width: 100%; max-width: 440px; height: 34px; padding: 0 10px; cursor: text;
  border: 1px solid var(--line); border-radius: var(--radius); background: var(--page); color: var(--ink-3); font-size: 13px; text-align: left;
}
.search-opener:hover { border-color: var(--accent); }
.words { flex: 1; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
kbd { font: 12px var(--mono); padding: 0 5px; border: 1px solid var(--line); border-radius: 3px; background: var(--surface); white-space: nowrap; }
:global(.el-dialog.search-dialog), :global(.el-dialog.search-dialog .el-dialog__header) { margin-bottom: 0; padding: 0; overflow: hidden; }
.search-line { display: flex; align-items: center; gap: var(--gap-3); padding: 12px 16px; border-bottom: 2px solid var(--accent); color: var(--accent); }
.search-line input { flex: 1; min-width: 0; border: 0; outline: 0; background: none; font: 18px var(--font); color: var(--ink); }
.chips { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); padding: var(--gap-2) 16px; }
.chips button { padding: 3px 12px; border: 1px solid var(--line); border-radius: 14px; background: none; color: var(--ink-2); font-size: 13px; }
.chips button:hover { border-color: var(--accent); cursor: pointer; }
.chips [aria-pressed=true] { border-color: var(--accent); background: var(--accent-soft); color: var(--accent); font-weight: 600; }
.panes { display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr) 360px; height: min(620px, 100vh - 220px); border-top: 1px solid var(--line); }
.search-hits { overflow-y: auto; outline: 0; }
.search-hits ul { list-style: none; margin: 0; padding: 0; }
.heading { display: flex; justify-content: space-between; padding: 8px 16px 2px; color: var(--ink-3); font-size: 12px; font-weight: 600; }
.heading a { color: var(--accent); font-weight: 400; cursor: pointer; }
[role=option] { display: flex; gap: var(--gap-3); align-items: center; padding: 4px 16px 4px 13px; border-left: 3px solid transparent; cursor: pointer; }
[aria-selected=true] { border-color: var(--accent); background: var(--accent-soft); }
.lines { flex: 1; min-width: 0; }
.title, .below { display: block; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; color: var(--ink); }
.below, .state { color: var(--ink-2); font-size: 12px; }
.state { display: flex; flex: none; align-items: baseline; gap: var(--gap-2); max-width: 40%; }
.note { padding: var(--gap-3) 16px; color: var(--ink-3); font-size: 13px; }
.bad { color: var(--overdue-text); }
.recent, .keys { border-top: 1px solid var(--line); }
.keys { display: flex; justify-content: space-between; padding: var(--gap-2) 16px; }
@media (max-width: 900px) {
  kbd, .words span, .keys, .panes .preview, .search-line .hint { display: none; }
  .panes { grid-template-columns: minmax(0, 1fr); }
}
</style>
