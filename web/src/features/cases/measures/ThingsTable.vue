<script setup lang="ts">
import { plainText } from '@/ui/format'
import type { Thing } from './things'

defineProps<{ things: readonly Thing[], sealed?: boolean, caption?: string }>()
</script>

<template>
  <table class="ruled">
    <caption>{{ caption ?? '清单' }}</caption>
    <thead>
      <tr>
        <th scope="col">名称</th><th scope="col">数量</th><th scope="col">型号、特征</th><th scope="col">存放地点</th>
        <th v-if="sealed" scope="col">封条编号</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="(thing, at) in things" :key="at">
        <td>{{ plainText(thing.name) }}</td><td>{{ plainText(thing.quantity) }}</td><td>{{ plainText(thing.model) || '无' }}</td>
        <td>{{ plainText(thing.place) }}</td><td v-if="sealed">{{ plainText(thing.seal ?? '未加贴') }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table { margin-top: var(--gap-4); table-layout: fixed; }
caption { font-size: 14px; }
th, td { overflow-wrap: anywhere; }
</style>
