<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get, take } from '@/api/client'
import type { Answer } from '@/api/served'
import { loadIndustries, useChoices, type IndustryChoice } from '@/features/registry/sources/useChoices'
import { usePage } from '@/frame/usePage'
import FormField from '@/ui/FormField.vue'
import { recall, remember } from '@/ui/remembered'
import { perform, confirmAction, showSuccess, useBusy } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { copyOf, dependents, draftOf, formOf, itemsOf, move, reworded, type Draft } from './draft'
import DraftOutline from './DraftOutline.vue'
import PhonePreview from './PhonePreview.vue'
import QuestionEdit from './QuestionEdit.vue'

/** The editor of a checklist: its outline, the open question, and the phone preview. Unsaved changes are stored in this browser. */
const props = defineProps<{
  id: string
  version: number
  content: Answer<'/api/checklists/{id}/questions'>
  remarks: readonly string[]
  reload: () => Promise<void>
}>()
const [router, key] = [useRouter(), `checklist.${props.id}`]
const storedDraft = recall<{ version: number, draft: Draft }>(key)
const draft = ref(storedDraft?.draft ?? draftOf(props.content.form))
/** The version on which the draft on this page is based. */
const baseVersion = ref(storedDraft?.version ?? props.version)
const savedJson = ref(JSON.stringify(draftOf(props.content.form)))
const isChanged = computed(() => JSON.stringify(draft.value) !== savedJson.value)
watch([draft, savedJson, baseVersion], () => remember(key, isChanged.value ? { version: baseVersion.value, draft: draft.value } : undefined), { deep: true })
const page = usePage(() => `修改：${props.content.form.title || '新清单'}`)

const form = computed(() => formOf(draft.value))
const openId = ref(itemsOf(draft.value)[0]?.id)
const question = computed(() => itemsOf(draft.value).find(one => one.id === openId.value))
const section = computed(() => draft.value.sections.find(one => one.items.some(item => item.id === openId.value)))
const flaws = computed(() => props.content.flaws ?? [])
const [{ busy, run }, hasTriedSave] = [useBusy(), ref(false)]

const causes = useLoad(() => get('/api/checklists/causes'))
const factors = useLoad(() => get('/api/factors'))
void perform(loadIndustries)
const flattenTree = (some: IndustryChoice[]): IndustryChoice[] => some.flatMap(one => [one, ...flattenTree(one.children ?? [])])
const industries = computed(() => flattenTree(useChoices().industries.value).filter(one => /^\d+$/.test(one.value)))

function restore() {
  draft.value = draftOf(props.content.form)
  savedJson.value = JSON.stringify(draft.value)
  baseVersion.value = props.version
}

async function discard() {
  if (await confirmAction('放弃上次保存后的全部修改？', '放弃')) restore()
}

async function saveDraft() {
  if (!isChanged.value) return
  const sentJson = JSON.stringify(draft.value)
  await call('POST', `/api/checklists/${props.id}/edit`, { version: baseVersion.value, form: form.value })
  savedJson.value = sentJson
  baseVersion.value++
  await props.reload()
}

async function saveOrSubmit(submit: boolean) {
  await run(async () => {
    await saveDraft()
    hasTriedSave.value = true
    if (!submit || flaws.value.length) return showSuccess(flaws.value.length ? `草稿已保存，还有 ${flaws.value.length} 处需要修改` : '草稿已保存')
    await take(`/api/checklists/${props.id}`, 'submit', baseVersion.value)
    showSuccess('已报请启用')
    await router.push(`/checklists/${props.id}`)
    await page.close()
  })
}

function duplicate() {
  const [{ items }, copy] = [section.value!, copyOf(draft.value, question.value!)]
  items.splice(items.indexOf(question.value!) + 1, 0, copy)
  openId.value = copy.id
}

async function remove() {
  const [{ items }, removedItem] = [section.value!, question.value!]
  const dependentCount = dependents(draft.value, removedItem.id).length
  if (removedItem.question
    && !await confirmAction(`删除“${removedItem.question}”？${dependentCount ? `另有 ${dependentCount} 道题以本题答案为条件，删除后须重新设置。` : ''}`, '删除')) return
  const at = items.indexOf(removedItem)
  items.splice(at, 1)
  openId.value = (items[at] ?? items.at(-1))?.id
}

function moveTo(at: number) {
  const { items } = section.value!
  draft.value.sections[at]!.items.push(...items.splice(items.indexOf(question.value!), 1))
}

// If nothing was changed here, loads the version that was saved in another window.
watch(() => props.version, version => { if (version > baseVersion.value && !isChanged.value && !busy.value) restore() })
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
        <el-select-v2 :id="control" v-model="draft.industries" :options="industries" multiple filterable placeholder="输入行业名称或代码" />
      </FormField>
      <div class="acts">
        <span class="hint" role="status">{{ isChanged ? '有修改未保存' : '已保存' }}</span>
        <button v-if="isChanged" type="button" class="as-link" @click="discard">放弃修改</button>
        <el-button :disabled="busy" @click="saveOrSubmit(false)">保存草稿</el-button>
        <el-button type="primary" :disabled="busy" title="由局领导审核后启用；已开始的检查仍使用原清单" @click="saveOrSubmit(true)">报请启用</el-button>
      </div>
    </header>
    <p v-if="version > baseVersion && !busy" class="card told flaws" role="alert">
      该草稿已在其他页面保存。<button type="button" class="as-link" @click="restore">改用已保存的版本</button>，或
      <button type="button" class="as-link" @click="baseVersion = version">保留本页的内容</button>。
    </p>
    <details v-if="flaws.length" class="card told flaws" :open="hasTriedSave">
      <summary>报请启用前还有 {{ flaws.length }} 处需要修改{{ isChanged ? '（保存后重新检查）' : '' }}</summary>
      <p v-for="one in flaws" :key="one.message">
        <button v-if="one.itemId" type="button" class="as-link" @click="openId = one.itemId">{{ plainText(one.message) }}</button>
        <template v-else>{{ plainText(one.message) }}</template>
      </p>
    </details>
    <details v-if="remarks.length" class="card told" open>
      <summary>导入时的说明（{{ remarks.length }} 条），请逐条核对</summary>
      <p v-for="(one, at) in remarks" :key="at">{{ plainText(one) }}</p>
    </details>
    <div class="columns">
      <DraftOutline v-model="draft" v-model:open="openId" class="card side" :flawed="new Set(flaws.map(one => one.itemId))" />
      <section v-if="question && section" :key="question.id" class="card question">
        <div class="tools">
          <h2 class="grow">第 {{ itemsOf(draft).indexOf(question) + 1 }} 题</h2>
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
      <p v-else class="card hint">请在左侧添加问题，或点击题目进行修改。</p>
      <PhonePreview class="side" :form="form" :open="openId" />
    </div>
  </div>
</template>

<style scoped>
.editor { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap-3); }
.editor .card { margin: 0; }
.head { display: grid; grid-template-columns: minmax(160px, 3fr) 110px minmax(160px, 3fr) auto; gap: var(--gap-3); align-items: end; }
.acts, .tools { display: flex; align-items: center; gap: var(--gap-3); white-space: nowrap; }
.acts .el-button { margin: 0; }
.told { max-height: 170px; padding: var(--gap-2) var(--gap-4); border-left: 3px solid var(--near-text); overflow-y: auto; }
.told summary { font-weight: 600; }
.told .as-link { text-align: left; }
.flaws { border-left-color: var(--overdue); }
.columns { display: grid; grid-template-columns: 280px minmax(0, 1fr) 372px; gap: var(--gap-3); align-items: start; }
.side { position: sticky; top: 0; max-height: 82vh; overflow-y: auto; }
.question { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap-3); }
@media (max-width: 1240px) { .columns { grid-template-columns: 240px minmax(0, 1fr); } .head { grid-template-columns: 1fr 1fr; } .side { position: static; } }
@media (max-width: 700px) { .columns, .head { grid-template-columns: minmax(0, 1fr); } }
</style>
