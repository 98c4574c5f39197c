<script setup lang="ts">
import { computed, ref } from 'vue'
import { plainText } from '@/ui/format'
import type { CaseFileView } from './case'
import { redraft, reportPart, writePart, type ReportPart } from './reportDraft'

/** A part of the report that the officers write. Tinted words of the draft open the record that they come from. */
const props = defineProps<{ file: CaseFileView, part: ReportPart, title: string, writes: boolean }>()
const editing = ref(false)
const current = computed(() => reportPart(props.file, props.part))
</script>

<template>
  <h3>
    {{ title }}
    <template v-if="file.draft && writes">
      <button v-if="current.own" type="button" class="as-link" @click="redraft(file, part)">按材料重新起草</button>
      <button type="button" class="as-link" :aria-label="`${editing ? '完成修改' : '修改'}${title}`" @click="editing = !editing">{{ editing ? '完成修改'
        : '修改' }}</button>
    </template>
  </h3>
  <p v-if="!file.draft">{{ plainText(file.case.report?.[part] ?? '') }}</p>
  <el-input v-else-if="editing" :model-value="current.text" type="textarea" :autosize="{ minRows: 3 }" maxlength="8000" :aria-label="title"
    @update:model-value="(text: string) => writePart(file, part, text)" />
  <p v-else-if="current.own">{{ plainText(current.text) }}</p>
  <p v-else-if="current.text">
    <template v-for="(piece, at) in file.draft[part]" :key="at">
      <RouterLink v-if="piece.path" :to="piece.path">{{ plainText(piece.text) }}</RouterLink><template v-else>{{ plainText(piece.text) }}</template>
    </template>
  </p>
  <p v-else class="hint">选定法律依据后起草。</p>
  <p v-if="file.draft && writes && current.outdated" class="changed" role="status">案卷材料可能已有变化，您填写的文字未被改动，请核对。</p>
</template>
