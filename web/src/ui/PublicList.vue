<script lang="ts">
export type PublicQuery = Readonly<{ q: string, page: number, size: number }>
</script>

<script setup lang="ts" generic="Row">
import { ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** A list of the public site: a search, its rows, and its pages. */
const props = defineProps<{
  read: (query: PublicQuery) => Promise<{ items: Row[], total: number, size: number }>
  /** The label of the search field, e.g. 查找处罚决定. */
  label: string
  /** The placeholder of the search field: what may be typed. */
  example: string
  /** The text shown while the list has no rows at all. */
  empty: string
}>()
defineSlots<{ default(props: { rows: Row[] }): unknown }>()
const q = ref(String(useRoute().query.q ?? ''))
const page = ref(1)
const load = useLoad(() => props.read({ q: q.value, page: page.value, size: 20 }))
let timer: ReturnType<typeof setTimeout> | undefined
watch(q, () => { clearTimeout(timer); timer = setTimeout(() => { page.value = 1; void load.reload() }, 300) })
function turnPage(by: number) { page.value += by; void load.reload() }
</script>

<template>
  <form class="gap-around" role="search" @submit.prevent="load.reload()"><input v-model="q" type="search" :placeholder="example" :aria-label="label"></form>
  <LoadState :load="load">
    <template #default="{ data }">
      <p v-if="data.items.length === 0" class="card empty">{{ q ? `未找到与“${plainText(q)}”有关的内容，请缩短关键词后重试。` : empty }}</p>
      <div v-else class="rows"><slot :rows="data.items" /></div>
      <nav v-if="data.total > data.size" aria-label="翻页">
        <button type="button" :disabled="page === 1" @click="turnPage(-1)">上一页</button> 第 {{ page }} 页，共 {{ data.total }} 条
        <button type="button" :disabled="page * data.size >= data.total" @click="turnPage(1)">下一页</button>
      </nav>
    </template>
  </LoadState>
</template>

<style scoped>
input { width: min(560px, 100%); min-height: 44px; padding: 10px 12px; border: 1px solid #82908a; border-radius: var(--radius); font-size: 16px; }
.rows { display: flex; flex-direction: column; gap: var(--gap-3); font-size: 15px; overflow-wrap: anywhere; } .empty { padding: var(--gap-6); }
nav { margin-top: var(--gap-4); text-align: center; }
nav button { min-height: 44px; padding: 6px 14px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--surface); cursor: pointer; }
</style>
