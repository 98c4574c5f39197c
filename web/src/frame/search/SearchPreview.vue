<script setup lang="ts">
import { computed, onBeforeUnmount, shallowRef, watch } from 'vue'
import { file } from '@/api/client'
import type { EntityDetails } from '@/api/served'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { plainText, shortText } from '@/ui/format'
import { useMenuChoices } from '../menuChoices'
import MarkedText from './MarkedText.vue'
import type { Result } from './results'

/** Previews one result without leaving the search. */
const { result, words } = defineProps<{ result: Result, words: readonly string[] }>()
defineEmits<{ open: [] }>()
const choices = useMenuChoices()
const details = shallowRef<Partial<EntityDetails<unknown>>>()
let timer: ReturnType<typeof setTimeout> | undefined

// Details are loaded only when the user pauses on a result. If loading fails, the preview is still useful without the history.
watch(() => result.filePath, path => {
  clearTimeout(timer)
  details.value = undefined
  if (path) timer = setTimeout(() => void file(path).then(now => { if (path === result.filePath) details.value = now }, () => {}), 250)
}, { immediate: true })
onBeforeUnmount(() => clearTimeout(timer))

const steps = computed(() => (Array.isArray(details.value?.steps) ? details.value.steps.filter(step => step.at && step.title).slice(0, 3) : []))
const isStarred = computed(() => choices.favourites.includes(result.favourite ?? ''))
</script>

<template>
  <aside class="preview" aria-label="预览">
    <div class="body">
      <p class="tags">
        <StateTag :word="result.kind" tone="blue" />
        <StateTag v-if="result.state && result.sort !== '功能'" :word="result.state" />
        <DeadlineTag v-if="result.dueAt" :due="result.dueAt" />
      </p>
      <h2>{{ plainText(result.title) }}</h2>
      <p v-if="result.below && result.sort !== '事项' && !result.paragraphs" class="hint">{{ plainText(result.below) }}</p>
      <p v-for="(paragraph, at) in result.paragraphs" :key="at" class="paragraph"><MarkedText :text="paragraph" :words="words" /></p>
      <dl v-if="result.facts?.length">
        <template v-for="(fact, at) in result.facts" :key="at">
          <dt>{{ fact.label }}</dt>
          <dd><MarkedText :text="fact.text" :words="words" /></dd>
        </template>
      </dl>
      <template v-if="steps.length">
        <h3>办理记录</h3>
        <ol>
          <li v-for="(step, at) in steps" :key="at">{{ plainText(step.title) }}<small>{{ shortText(step.at) }} · {{ step.personName }}</small></li>
        </ol>
      </template>
    </div>
    <div class="buttons">
      <el-button type="primary" @click="$emit('open')">打开{{ result.sort === '事项' ? result.kind : '' }}</el-button>
      <el-button v-if="result.favourite" @click="perform(() => choices.toggle(result.favourite!))">{{ isStarred ? '移出常用' : '加入常用' }}</el-button>
    </div>
  </aside>
</template>

<style scoped>
.preview { display: flex; flex-direction: column; min-height: 0; border-left: 1px solid var(--line); background: var(--page); overflow-wrap: anywhere; }
.body { flex: 1; padding: var(--gap-4) 20px 0; overflow-y: auto; }
.tags { display: flex; align-items: center; gap: var(--gap-2); }
.tags .due-clock { margin-left: auto; }
h2 { margin: var(--gap-2) 0; font-size: 17px; color: var(--ink); }
h3 { margin-top: var(--gap-3); padding-top: var(--gap-3); border-top: 1px solid var(--line); font-size: 13px; }
.paragraph { margin-bottom: var(--gap-2); line-height: 1.7; }
dl { display: grid; grid-template-columns: fit-content(96px) minmax(0, 1fr); gap: var(--gap-1) var(--gap-3); margin: 0; font-size: 13px; }
dt, small { color: var(--ink-3); }
dd { display: -webkit-box; margin: 0; overflow: hidden; color: var(--ink); -webkit-box-orient: vertical; -webkit-line-clamp: 3; }
ol { margin: var(--gap-2) 0 0; padding-left: 18px; list-style: disc; font-size: 13px; }
li { margin-bottom: 6px; }
small { display: block; font-size: 12px; }
.buttons { padding: var(--gap-3) 20px; }
</style>
