<script setup lang="ts">
import { get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import RecogniseFile from '@/recognition/RecogniseFile.vue'
import { plainText, shortText } from '@/ui/format'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'

/** What the search opens for a scan. */
const page = usePage((): string | undefined => load.data.value?.name)
const id = page.param('id')
const load = useLoad(() => get(`/api/files/${id}/text`))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <article class="card">
        <h1>{{ plainText(data.name) }}</h1>
        <p class="links">
          <a :href="`/api/files/${id}`" target="_blank" rel="noopener">打开原件</a>
          <RecogniseFile :id="id" :name="data.name" @stored="load.reload()" />
          <span class="hint">{{ plainText(data.readBy) }}于 {{ shortText(data.readAt) }} 读取</span>
        </p>
        <p class="box-caution caution gap-below">{{ data.isRecognised ? '以下文字由机器识别，未经核对，仅供查找，请以原件为准。' : '以下文字取自文件本身，仅供查找，请以原件为准。' }}</p>
        <p v-for="(line, at) in data.text.split('\n')" :key="at">{{ plainText(line) }}</p>
      </article>
    </template>
  </LoadState>
</template>

<style scoped>
article { overflow-wrap: anywhere; }
.links { display: flex; flex-wrap: wrap; gap: var(--gap-4); margin: var(--gap-2) 0; }
</style>
