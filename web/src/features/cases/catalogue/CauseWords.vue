<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import type { Entry } from './cause'

/** The names that officers use for a cause, and their searches that found no cause. */
const props = defineProps<{ editing: boolean, keeps: boolean, /** A word can be added now, if need be in a new draft. */ open: boolean }>()
const entry = defineModel<Entry>({ required: true })
const emit = defineEmits<{ add: [words: string[]] }>()

const typedText = ref('')
function addTypedWords() {
  const found = typedText.value.split(/[、，,；;\n]/).map(word => word.trim()).filter(Boolean)
  typedText.value = ''
  if (found.length) emit('add', found)
}

const missedSearches = useLoad(() => get('/api/cause-search/missed'), props.keeps)
const suggestions = computed(() => (missedSearches.data.value?.items ?? []).filter(one => !entry.value.words.includes(one.words)))
const shownCount = ref(5)
async function dismiss(words: string) {
  await perform(() => call('POST', '/api/cause-search/missed/clear', { words }))
  await missedSearches.reload()
}
const examplesText = computed({ get: () => entry.value.told.join('\n'), set: text => { entry.value.told = text.split('\n') } })
</script>

<template>
  <div class="words in-row">
    <el-tag v-for="(word, at) in entry.words" :key="word" type="info" disable-transitions :closable="editing" @close="entry.words.splice(at, 1)">
      {{ plainText(word) }}
    </el-tag>
    <span v-if="!entry.words.length" class="hint">暂无。</span>
  </div>
  <el-input v-if="open" v-model="typedText" size="small" class="typed" placeholder="输入关键词，多个词用顿号分隔，回车添加" aria-label="加词" @keydown.enter="addTypedWords"
    @blur="addTypedWords" />
  <details>
    <summary>典型案情 {{ entry.told.filter(Boolean).length }} 条</summary>
    <el-input v-if="editing" v-model="examplesText" type="textarea" :autosize="{ minRows: 3 }" placeholder="使用日常用语，每行一种" aria-label="典型案情" />
    <p v-for="(line, at) in entry.told" v-else :key="at" class="hint">{{ plainText(line) }}</p>
  </details>
  <div v-if="open && suggestions.length" class="missed">
    <p class="hint">近 {{ missedSearches.data.value?.days }} 天未搜索到案由的关键词</p>
    <p v-for="one in suggestions.slice(0, shownCount)" :key="one.words" class="line">
      <span class="grow">{{ plainText(one.words) }} <span class="hint">{{ one.times }} 次</span></span>
      <button type="button" class="as-link" :aria-label="`加入${one.words}`" @click="emit('add', [one.words])">加入</button>
      <button type="button" class="as-link" :aria-label="`不再提示${one.words}`" @click="dismiss(one.words)">不再提示</button>
    </p>
    <button v-if="suggestions.length > shownCount" type="button" class="as-link" @click="shownCount += 20">更多</button>
  </div>
</template>

<style scoped>
.typed, details { margin-top: var(--gap-2); }
summary { color: var(--ink-2); font-size: 13px; }
.missed { margin-top: var(--gap-2); padding-top: var(--gap-2); border-top: 1px solid var(--line); }
.line { display: flex; gap: var(--gap-3); margin-top: var(--gap-1); }
</style>
