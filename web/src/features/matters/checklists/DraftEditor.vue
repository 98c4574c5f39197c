<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get, take } from '@/api/client'
import type { Answer } from '@/api/served'
import { loadIndustries, useChoices, type IndustryChoice } from '@/features/registry/sources/useChoices'
import { usePage } from '@/frame/usePage'
import FormField from '@/ui/FormField.vue'
import { recall, remember } from '@/ui/remembered'
import { perform, confirmAction, showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { copyOf, dependents, draftOf, formOf, itemsOf, move, reworded, type Draft } from './draft'
import DraftOutline from './DraftOutline.vue'
import PhonePreview from './PhonePreview.vue'
import QuestionEdit from './QuestionEdit.vue'

/** The editor of a checklist: its outline, the open question, and the phone. What is not saved yet stays in this browser. */
const props = defineProps<{
  id: string
  version: number
  content: Answer<'/api/checklists/{id}/questions'>
  remarks: readonly string[]
  reload: () => Promise<void>
}>()
const [router, key] = [useRouter(), `checklist.${props.id}`]
const left = recall<{ version: number, draft: Draft }>(key)
const draft = ref(left?.draft ?? draftOf(props.content.form))
/** The version from which the draft on this page descends. */
const base = ref(left?.version ?? props.version)
const saved = ref(JSON.stringify(draftOf(props.content.form)))
const changed = computed(() => JSON.stringify(draft.value) !== saved.value)
watch([draft, saved, base], () => remember(key, changed.value ? { version: base.value, draft: draft.value } : undefined), { deep: true })
const page = usePage(() => `修改：${props.content.form.title || '新清单'}`)

const form = computed(() => formOf(draft.value))
const open = ref(itemsOf(draft.value)[0]?.id)
const question = computed(() => itemsOf(draft.value).find(one => one.id === open.value))
const section = computed(() => draft.value.sections.find(one => one.items.some(item => item.id === open.value)))
const flaws = computed(() => props.content.flaws ?? [])
const [busy, tried] = [ref(false), ref(false)]

const causes = useLoad(() => get('/api/checklists/causes'))
const factors = useLoad(() => get('/api/factors'))
void perform(loadIndustries)
const below = (some: IndustryChoice[]): IndustryChoice[] => some.flatMap(one => [one, ...below(one.children ?? [])])
const industries = computed(() => below(useChoices().industries.value).filter(one => /^\d+$/.test(one.value)))

function restore() {
  draft.value = draftOf(props.content.form)
  saved.value = JSON.stringify(draft.value)
  base.value = props.version
}

async function discard() {
  if (await confirmAction('放弃上次保存以后的全部修改？', '放弃')) restore()
}

async function store() {
  if (!changed.value) return
  const sent = JSON.stringify(draft.value)
  await call('POST', `/api/checklists/${props.id}/edit`, { version: base.value, form: form.value })
  saved.value = sent
  base.value++
  await props.reload()
}

async function run(submit: boolean) {
  busy.value = true
  await perform(async () => {
    await store()
    tried.value = true
    if (!submit || flaws.value.length) return showSuccess(flaws.value.length ? `草稿已保存，还有 ${flaws.value.length} 处需要修改` : '草稿已保存')
    await take(`/api/checklists/${props.id}`, 'submit', base.value)
    showSuccess('已报请启用')
    await router.push(`/checklists/${props.id}`)
    await page.close()
  })
  busy.value = false
}

function duplicate() {
  const [{ items }, copy] = [section.value!, copyOf(draft.value, question.value!)]
  items.splice(items.indexOf(question.value!) + 1, 0, copy)
  open.value = copy.id
}

async function remove() {
  const [{ items }, gone] = [section.value!, question.value!]
  const others = dependents(draft.value, gone.id).length
  if (gone.question && !await confirmAction(`删除“${gone.question}”？${others ? `另有 ${others} 道题的条件看它的答案，删除后须重新设置。` : ''}`, '删除')) return
  const at = items.indexOf(gone)
  items.splice(at, 1)
  open.value = (items[at] ?? items.at(-1))?.id
}

function moveTo(at: number) {
  const { items } = section.value!
  draft.value.sections[at]!.items.push(...items.splice(items.indexOf(question.value!), 1))
}

// Somebody who has changed nothing follows what was saved in another window.
watch(() => props.version, version => { if (version > base.value && !changed.value && !busy.value) restore() })
</script>

<template>
  <div class="editor">
    <header class="card head">
      <FormField v-slot="{ id: control }" field="title" label="清单名称" required>
        <el-input :id="control" v-model="draft.title" maxlength="60" placeholder="例如：砖瓦厂现场检查清单" />
      </FormField>
      <FormField v-slot="{ id: control }" field="version" label="版本" required>
        <el-input :id="control" v-model="draft.version" maxlength="30" placeholder="例如：1.0" />
      </FormField>
      <FormField v-slot="{ id: control }" field="industries" label="适用行业" required>
        <el-select-v2 :id="control" v-model="draft.industries" :options="industries" multiple filterable placeholder="输入行业名称或者代码" />
      </FormField>
      <div class="acts">
        <span class="hint" role="status">{{ changed ? '有修改没有保存' : '已保存' }}</span>
        <button v-if="changed" type="button" class="as-link" @click="discard">放弃修改</button>
        <el-button :disabled="busy" @click="run(false)">保存草稿</el-button>
        <el-button type="primary" :disabled="busy" title="由局领导看过并启用；已经开始的检查仍用原来的清单" @click="run(true)">报请启用</el-button>
      </div>
    </header>
    <p v-if="version > base && !busy" class="card told flaws" role="alert">
      这份草稿在别处保存过。<button type="button" class="as-link" @click="restore">改用那一份</button>，或者
      <button type="button" class="as-link" @click="base = version">保留本页的内容</button>。
    </p>
    <details v-if="flaws.length" class="card told flaws" :open="tried">
      <summary>报请启用前还有 {{ flaws.length }} 处需要修改{{ changed ? '（保存后重新检查）' : '' }}</summary>
      <p v-for="one in flaws" :key="one.message">
        <button v-if="one.itemId" type="button" class="as-link" @click="open = one.itemId">{{ plainText(one.message) }}</button>
        <template v-else>{{ plainText(one.message) }}</template>
      </p>
    </details>
    <details v-if="remarks.length" class="card told" open>
      <summary>导入时的说明（{{ remarks.length }} 条），请逐条核对</summary>
      <p v-for="(one, at) in remarks" :key="at">{{ plainText(one) }}</p>
    </details>
    <div class="columns">
      <DraftOutline v-model="draft" v-model:open="open" class="card side" :flawed="new Set(flaws.map(one => one.itemId))" />
      <section v-if="question && section" :key="question.id" class="card question">
        <div class="tools">
          <h2>第 {{ itemsOf(draft).indexOf(question) + 1 }} 题</h2>
          <template v-if="question.answerType !== 'repeat'">
            <button type="button" class="as-link" @click="move(draft, question, -1)">上移</button>
            <button type="button" class="as-link" @click="move(draft, question, 1)">下移</button>
            <el-dropdown v-if="draft.sections.length > 1" trigger="click" @command="moveTo">
              <button type="button" class="as-link">移到分组</button>
              <template #dropdown>
                <el-dropdown-menu>
                  <el-dropdown-item v-for="(one, at) in draft.sections" :key="at" :command="at">{{ one.title || `第 ${at + 1} 组` }}</el-dropdown-item>
                </el-dropdown-menu>
              </template>
            </el-dropdown>
            <button type="button" class="as-link" @click="duplicate">复制</button>
            <button type="button" class="as-link" @click="remove">删除</button>
          </template>
        </div>
        <QuestionEdit :model-value="question" :items="form.items" :causes="causes.data.value ?? []" :factors="factors.data.value ?? []"
          @reworded="(was, is) => reworded(draft, question!, was, is)" />
      </section>
      <p v-else class="card hint">在左边添加问题，或者点一道题来修改。</p>
      <PhonePreview class="side" :form="form" :open="open" />
    </div>
  </div>
</template>

<style scoped>
.editor { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap-3); }
.editor .card { margin: 0; }
.head { display: grid; grid-template-columns: minmax(160px, 3fr) 110px minmax(160px, 3fr) auto; gap: var(--gap-3); align-items: end; }
.acts, .tools { display: flex; align-items: center; gap: var(--gap-3); white-space: nowrap; }
.acts .el-button { margin: 0; }
.tools h2 { flex: 1; margin: 0; }
.told { max-height: 170px; padding: var(--gap-2) var(--gap-4); border-left: 3px solid var(--near-text); overflow-y: auto; }
.told summary { cursor: pointer; font-weight: 600; }
.told .as-link { text-align: left; }
.flaws { border-left-color: var(--overdue); }
.columns { display: grid; grid-template-columns: 280px minmax(0, 1fr) 372px; gap: var(--gap-3); align-items: start; }
.side { position: sticky; top: 0; max-height: 82vh; overflow-y: auto; }
.question { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap-3); }
@media (max-width: 1240px) { .columns { grid-template-columns: 240px minmax(0, 1fr); } .head { grid-template-columns: 1fr 1fr; } .side { position: static; } }
@media (max-width: 700px) { .columns, .head { grid-template-columns: minmax(0, 1fr); } }
</style>
