<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** What one call sent and received, with its placeholders. */
const props = defineProps<{ id: string }>()
const load = useLoad(() => get(`/api/assistant-calls/${props.id}/texts`))
const parseMaterials = (sent?: string | null) => JSON.parse(sent ?? '[]') as { 名称: string, 内容: string }[]
</script>

<template>
  <LoadState :load="load" :rows="4">
    <template #default="{ data }">
      <h3>发出的材料</h3>
      <p v-for="(one, at) in parseMaterials(data.sent)" :key="at" class="text"><b>{{ plainText(one.名称) }}：</b>{{ plainText(one.内容) || '无' }}</p>
      <h3>收到的内容（未经核对）</h3>
      <p class="text">{{ plainText(data.received ?? '无') }}</p>
      <details><summary>系统发给模型的指令</summary><p class="text">{{ data.instruction }}</p></details>
    </template>
  </LoadState>
</template>

<style scoped>
h3, details { margin-top: var(--gap-4); }
.text { margin-top: var(--gap-1); padding: var(--gap-2); background: var(--page); white-space: pre-wrap; overflow-wrap: anywhere; }
</style>
