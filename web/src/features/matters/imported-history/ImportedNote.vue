<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import CorrectRow from './CorrectRow.vue'

/** Notice on the page of an entity that predates this program. It says that the entity was imported, shows the imported row and offers ways to correct an entry
 * mistake. */
const props = defineProps<{ id: string, /** Day of the import. */ on: string, /** The row is shown at once. */ whole?: boolean }>()
const emit = defineEmits<{ done: [] }>()
const pastRecord = useLoad(() => get(`/api/past/${props.id}`), useSession().may('readCases'))
const filledCells = computed(() => pastRecord.data.value?.cells.filter(cell => cell.text) ?? [])
const isExpanded = ref(props.whole)
const isCorrecting = ref(false)

function onCorrected() {
  void pastRecord.reload()
  emit('done')
}
</script>

<template>
  <section class="imported" aria-label="历史导入">
    <div class="in-row">
      <StateTag word="历史导入" tone="blue" />
      <span class="said muted">{{ on }}<template v-if="pastRecord.data.value"> 由{{ pastRecord.data.value.row.byName }}</template>导入。此前的文书、签名和证据在原案卷中。</span>
      <button v-if="filledCells.length && !whole" type="button" class="as-link" @click="isExpanded = !isExpanded">{{ isExpanded ? '收起' : '导入的内容' }}</button>
      <span v-if="pastRecord.data.value?.mayChange && !pastRecord.data.value.blocked" class="acts at-end">
        <el-button size="small" @click="isCorrecting = true">更正</el-button>
        <RequestButton :path="`/api/past/${id}/remove`" word="撤回" size="small" next="撤回后不再出现在档案和统计中，可重新导入。" @done="$router.replace('/past')" />
      </span>
    </div>
    <dl v-if="isExpanded">
      <div v-for="cell in filledCells" :key="cell.title" :class="{ wide: cell.wide }"><dt>{{ cell.title }}</dt><dd>{{ plainText(cell.text) }}</dd></div>
    </dl>
    <CorrectRow v-if="isCorrecting" :id="id" v-model:open="isCorrecting" @done="onCorrected" />
  </section>
</template>

<style scoped>
.imported { margin: var(--gap-2) 0; padding: var(--gap-2) var(--gap-4); border: 1px solid var(--line); border-radius: var(--radius); background: #fff; }
dl { display: grid; grid-template-columns: repeat(auto-fill, minmax(220px, 1fr)); gap: var(--gap-3) var(--gap-4); margin: var(--gap-3) 0 var(--gap-2); }
dt { font-size: 12px; } dd { white-space: pre-wrap; }
.wide { grid-column: 1 / -1; }
</style>
