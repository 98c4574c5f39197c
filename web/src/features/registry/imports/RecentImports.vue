<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import JudgingProgress from './JudgingProgress.vue'
import UndoImport from './UndoImport.vue'

const pageSize = 10

/** The user's recent imports. On request, a searchable list of all imports in the user's area that the user could have made. */
const props = defineProps<{ past: readonly Schemas['ImportEndpointsPast'][] }>()
const emit = defineEmits<{ undone: [] }>()
const showsAll = ref(false)
const searchText = ref('')
const page = ref(1)
const searchLoad = useLoad(() => get('/api/imports/batches', { all: true, q: searchText.value, page: page.value }), false)
const rows = computed(() => (showsAll.value ? searchLoad.data.value ?? [] : props.past))
watch(searchText, () => { page.value = 1 })
watch([showsAll, searchText, page], () => { if (showsAll.value) void searchLoad.reload() })

function onUndone() {
  if (showsAll.value) void searchLoad.reload()
  emit('undone')
}
</script>

<template>
  <section aria-label="导入记录">
    <header class="in-row-wide">
      <h2>导入记录</h2>
      <el-checkbox v-model="showsAll">包含更早及同事导入的记录</el-checkbox>
      <el-input v-if="showsAll" v-model="searchText" class="words" size="small" clearable placeholder="文件名或种类" aria-label="查找导入记录" />
    </header>
    <p v-if="showsAll && searchLoad.problem.value" class="hint" role="alert">{{ searchLoad.problem.value.title }}</p>
    <p v-else-if="!rows.length && !searchLoad.loading.value" class="hint">{{ showsAll ? '未找到导入记录。' : '您暂无导入记录。' }}</p>
    <ul class="past unmarked gap-above">
      <li v-for="one in rows" :key="one.id">
        <span>{{ shortText(one.takenAt) }}</span> <b>{{ one.kindName }}</b>
        <span>{{ plainText(one.fileName) }}，{{ showsAll ? plainText(one.by ?? '') : '' }}导入 {{ one.taken }} 行</span>
        <span v-if="one.undoneAt" class="hint">{{ plainText(one.undoneBy ?? '') }}已于 {{ shortText(one.undoneAt) }} 撤销</span>
        <span v-else-if="one.undoUnfinished" class="caution">撤销未完成，其余的行仍在使用</span>
        <span v-else-if="one.importUnfinished" class="caution">导入未完成，已导入的行正在使用</span>
        <span v-else-if="!one.canBeUndone" class="hint">暂无可撤销的内容</span>
        <JudgingProgress v-if="one.judging" :id="one.id" :known="one.judging" />
        <UndoImport v-if="one.canBeUndone" :id="one.id" :kind="one.kind" :again="Boolean(one.undoneAt)" @done="onUndone" />
      </li>
    </ul>
    <p v-if="showsAll && (page > 1 || rows.length === pageSize)">
      <el-button size="small" :disabled="page === 1" @click="page--">较新的</el-button>
      <el-button size="small" :disabled="rows.length < pageSize" @click="page++">更早的</el-button>
    </p>
  </section>
</template>

<style scoped>
.words { width: 200px; }
.past li { display: flex; flex-wrap: wrap; gap: var(--gap-3); align-items: center; padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
</style>
