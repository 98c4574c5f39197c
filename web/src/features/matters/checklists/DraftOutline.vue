<script setup lang="ts">
import { computed, ref } from 'vue'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { confirmAction } from '@/ui/feedback'
import { itemsOf, newQuestion, repeatOf, shift, type Draft, type Section } from './draft'

/** The groups and questions of a draft in their order; one question is open. */
defineProps<{ flawed: ReadonlySet<string | null> }>()
const draft = defineModel<Draft>({ required: true })
const openId = defineModel<string | undefined>('open', { required: true })
const numbers = computed(() => new Map(itemsOf(draft.value).map((one, at) => [one.id, at + 1])))

function add(section: Section, words = '') {
  const question = newQuestion(draft.value, words)
  section.items.push(question)
  openId.value = question.id
}

function addRepeat(section: Section) {
  const question = newQuestion(draft.value, section.title, 'repeat')
  section.items.unshift(question)
  openId.value = question.id
}

async function remove(section: Section) {
  if (section.items.length && !await confirmAction(`删除分组“${section.title || '未分组'}”和其中的 ${section.items.length} 道题？`, '删除')) return
  draft.value.sections = draft.value.sections.filter(one => one !== section)
}

const [isPasteOpen, pasteForm] = [ref(false), ref({ lines: '' })]
let targetSection: Section
function openPasteDialog(section: Section) {
  targetSection = section
  pasteForm.value = { lines: '' }
  isPasteOpen.value = true
}
const addAll = () => Promise.resolve(pasteForm.value.lines.split('\n').filter(line => line.trim()).forEach(line => add(targetSection, line.trim())))
</script>

<template>
  <nav class="outline" aria-label="分组和问题">
    <section v-for="(section, at) in draft.sections" :key="at">
      <div class="heading">
        <el-input v-model="section.title" :aria-label="`第 ${at + 1} 组的名称`" placeholder="分组名称，选填" />
        <el-dropdown trigger="click">
          <el-button :aria-label="`调整第 ${at + 1} 组`">调整</el-button>
          <template #dropdown>
            <el-dropdown-menu>
              <el-dropdown-item :disabled="at === 0" @click="shift(draft.sections, at, -1)">整组上移</el-dropdown-item>
              <el-dropdown-item :disabled="at + 1 === draft.sections.length" @click="shift(draft.sections, at, 1)">整组下移</el-dropdown-item>
              <el-dropdown-item v-if="repeatOf(section)" @click="section.items.shift()">改为只填一遍</el-dropdown-item>
              <el-dropdown-item v-else @click="addRepeat(section)">逐项填写（如每个排放口一遍）</el-dropdown-item>
              <el-dropdown-item @click="section.items.forEach(one => { one.key = one.answerType !== 'note' })">全部设为必答</el-dropdown-item>
              <el-dropdown-item @click="section.items.forEach(one => { one.key = false })">全部设为选答</el-dropdown-item>
              <el-dropdown-item divided @click="remove(section)">删除该组</el-dropdown-item>
            </el-dropdown-menu>
          </template>
        </el-dropdown>
      </div>
      <button v-for="(one, place) in section.items" :key="one.id" type="button" class="item" :class="{ member: place > 0 && repeatOf(section) }"
        :aria-current="one.id === openId" @click="openId = one.id">
        <span class="hint">{{ numbers.get(one.id) }}</span>
        <span class="words one-line grow">{{ one.answerType === 'repeat' ? '逐项填写：' : '' }}{{ one.question || '（未填写）' }}</span>
        <span v-if="flawed.has(one.id)" class="mark fault">待改</span><span v-else-if="one.askedWhen" class="mark hint">有条件</span>
      </button>
      <p class="adding">
        <button type="button" class="as-link" @click="add(section)">添加问题</button>
        <button type="button" class="as-link" @click="openPasteDialog(section)">粘贴多题</button>
      </p>
    </section>
    <el-button @click="draft.sections.push({ title: '', items: [] })">添加分组</el-button>
    <ActionDialog v-model="pasteForm" v-model:open="isPasteOpen" title="粘贴多题" verb="添加" next="先按是否题添加，题型可稍后修改。" :save="addAll">
      <FormField v-slot="{ id }" field="lines" label="问题" hint="每行一题，可从文档或表格中复制。">
        <el-input :id="id" v-model="pasteForm.lines" type="textarea" :rows="10" />
      </FormField>
    </ActionDialog>
  </nav>
</template>

<style scoped>
.outline { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap-3); align-content: start; }
.heading { display: flex; gap: 6px; margin-bottom: 4px; }
.heading :deep(input) { font-weight: 600; }
.item { display: flex; gap: 6px; width: 100%; padding: 6px var(--gap-2); border: 0; border-radius: var(--radius); background: none; }
.item { align-items: baseline; color: inherit; font: inherit; text-align: left; cursor: pointer; }
.item[aria-current=true] { background: var(--accent-soft); color: var(--accent); font-weight: 600; }
.member { padding-left: var(--gap-6); }
.mark { font-size: 12px; }
.adding { display: flex; gap: var(--gap-3); padding: 4px var(--gap-2); }
</style>
