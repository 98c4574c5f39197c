<script setup lang="ts">
import { minuteText, sizeText } from '@/ui/format'
import type { Notebook } from '../notebook/notebook'
import { mediumWords, type Exhibit } from '../notebook/notes'
import FileState from '../sending/FileState.vue'
import Glimpse from './Glimpse.vue'

defineProps<{ book: Notebook, exhibit: Exhibit }>()
</script>

<template>
  <RouterLink :to="`/visits/${book.id}/evidence/${exhibit.fileId}`" class="card exhibit">
    <Glimpse :book="book" :exhibit="exhibit" />
    <span class="words">
      <b v-if="exhibit.left" class="hint">{{ exhibit.subject || mediumWords[exhibit.medium] }}，不列入笔录</b>
      <b v-else-if="exhibit.subject && exhibit.proves">{{ exhibit.subject }}</b>
      <b v-else class="near">{{ mediumWords[exhibit.medium] }}，尚未填写说明</b>
      <span class="hint">{{ minuteText(exhibit.at).slice(11) }}，{{ exhibit.place || `${mediumWords[exhibit.medium]} ${sizeText(exhibit.size)}` }}</span>
      <FileState :id="exhibit.fileId" />
    </span>
  </RouterLink>
</template>

<style scoped>
.exhibit { grid-template-columns: auto minmax(0, 1fr); align-items: center; gap: 12px; padding: 10px; color: inherit; }
.words { display: grid; }
</style>
