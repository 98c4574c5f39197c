<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useLoad } from '@/ui/useLoad'
import { fullText, plainText } from '@/ui/format'
import JudgingProgress from './JudgingProgress.vue'
import UndoImport from './UndoImport.vue'

const pageSize = 10

/** The caller's last imports; on request all of his area that he could have made, to be searched. */
const props = defineProps<{ past: readonly Schemas['ImportEndpointsPast'][] }>()
const emit = defineEmits<{ undone: [] }>()
const all = ref(false)
const words = ref('')
const page = ref(1)
const found = useLoad(() => get('/api/imports/batches', { all: true, q: words.value, page: page.value }), false)
const rows = computed(() => (all.value ? found.data.value ?? [] : props.past))
watch(words, () => { page.value = 1 })
watch([all, words, page], () => { if (all.value) void found.reload() })

function undone() {
  if (all.value) void found.reload()
  emit('undone')
}
</script>

<template>
  <section aria-label="导入记录">
    <header>
      <h2>导入记录</h2>
      <el-checkbox v-model="all">包括更早的和同事导入的</el-checkbox>
      <el-input v-if="all" v-model="words" class="words" size="small" clearable placeholder="文件名或者种类" aria-label="查找导入记录" />
    </header>
    <p v-if="all && found.problem.value" class="hint" role="alert">{{ found.problem.value.title }}</p>
    <p v-else-if="!rows.length && !found.loading.value" class="hint">{{ all ? '没有找到导入记录。' : '您尚未导入过。' }}</p>
    <ul class="past">
      <li v-for="one in rows" :key="one.id">
        <span>{{ fullText(one.takenAt) }}</span> <b>{{ one.kindName }}</b>
        <span>{{ plainText(one.fileName) }}，{{ all ? plainText(one.by ?? '') : '' }}导入 {{ one.taken }} 行</span>
        <span v-if="one.undoneAt" class="hint">{{ plainText(one.undoneBy ?? '') }}已于 {{ fullText(one.undoneAt) }} 撤销</span>
        <span v-else-if="one.undoUnfinished" class="unfinished">撤销未完成，其余的行仍在使用</span>
        <span v-else-if="one.importUnfinished" class="unfinished">导入未完成，已导入的行正在使用</span>
        <span v-else-if="!one.canBeUndone" class="hint">没有可以撤销的内容</span>
        <JudgingProgress v-if="one.judging" :id="one.id" :known="one.judging" />
        <UndoImport v-if="one.canBeUndone" :id="one.id" :kind="one.kind" :again="Boolean(one.undoneAt)" @done="undone" />
      </li>
    </ul>
    <p v-if="all && (page > 1 || rows.length === pageSize)">
      <el-button size="small" :disabled="page === 1" @click="page--">较新的</el-button>
      <el-button size="small" :disabled="rows.length < pageSize" @click="page++">更早的</el-button>
    </p>
  </section>
</template>

<style scoped>
header { display: flex; flex-wrap: wrap; gap: var(--gap-4); align-items: center; }
.unfinished { color: var(--near-text); }
.words { width: 200px; }
.past { margin: var(--gap-2) 0 0; padding: 0; list-style: none; }
.past li { display: flex; flex-wrap: wrap; gap: var(--gap-3); align-items: center; padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
</style>
