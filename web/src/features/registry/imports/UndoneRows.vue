<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schemas } from '@/api/served'
import { plainText, shortText } from '@/ui/format'

/** Shows what undoing an import will do or has done. The rows that are kept come first, each with its reason. */
const props = defineProps<{ undone: Schemas['UndoImportUndone'], ofPeople: boolean, done?: boolean }>()
const unit = computed(() => (props.ofPeople ? '人' : '行'))
const fates = computed(() => [
  { word: '保留', about: '导入后已被办理、修改或引用，不予撤销', rows: props.undone.keptRows, stays: true },
  { word: props.done ? '已删除' : '将删除', about: '本次导入新增的记录', rows: props.undone.removedRows, stays: false },
  { word: props.done ? '已恢复' : '将恢复', about: '本次导入更改的记录，恢复至导入前状态', rows: props.undone.restoredRows, stays: false },
].filter(fate => fate.rows.count > 0))
const rowLimit = ref(200)
</script>

<template>
  <div class="fates">
    <p v-if="!fates.length && !undone.left">本次导入无可撤销的内容：未改动任何记录，或已撤销。</p>
    <details v-for="fate in fates" :key="fate.word" :open="fate.stays || fate.rows.count <= 5">
      <summary><b :class="{ caution: fate.stays }">{{ fate.word }} {{ fate.rows.count }} {{ unit }}</b> <span class="hint">{{ fate.about }}</span></summary>
      <ul>
        <li v-for="(row, at) in fate.rows.named.slice(0, rowLimit)" :key="at">
          <span v-if="row.place" class="place">{{ plainText(row.place) }}</span>
          <a v-if="row.path && (fate.stays || !done)" :href="row.path" target="_blank" rel="noopener">{{ plainText(row.name) || '查看' }}</a>
          <span v-else>{{ plainText(row.name) }}</span>
          <div v-if="row.why" class="hint">
            {{ plainText(row.why) }}<template v-if="row.by && row.at">最后经手：{{ plainText(row.by) }}，{{ shortText(row.at) }}。</template>
          </div>
        </li>
        <li v-if="fate.rows.named.length > rowLimit"><button type="button" class="as-link" @click="rowLimit += 500">列出更多</button></li>
        <li v-else-if="fate.rows.count > fate.rows.named.length" class="hint">另有 {{ fate.rows.count - fate.rows.named.length }} {{ unit }}未列出。</li>
      </ul>
    </details>
    <p v-if="undone.left" class="hint">该清单较长，以上为末尾部分。前面的 {{ undone.left }} 行在撤销时逐行核对，保留的行将在结果中列出。</p>
    <p v-if="done" class="hint">保留的行请在各自的页面上更正；保留的原因消除后，可在“导入记录”中再次撤销。</p>
  </div>
</template>

<style scoped>
.fates { display: grid; gap: var(--gap-3); }
ul { max-height: 32vh; overflow-y: auto; margin: var(--gap-2) 0 0; padding: 0; list-style: none; }
li { padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
.place { margin-right: var(--gap-3); }
</style>
