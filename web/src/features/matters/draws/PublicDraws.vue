<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'

/** Public list of all draws. */
const page = ref(1)
const load = useLoad(() => get('/api/public/draws', { page: page.value, size: 20 }))
function turnPage(by: number) { page.value += by; void load.reload() }
</script>

<template>
  <h1>双随机抽查</h1>
  <p class="hint">检查对象和检查人员均随机抽取。抽取前公开名单校验码，检查结束后公开全部材料，公众可自行复算。</p>
  <LoadState :load="load">
    <template #default="{ data }">
      <p v-if="data.items.length === 0" class="card empty">暂无双随机抽查。封存名单后当场在此公开。</p>
      <ul v-else class="in-column unmarked gap-above"><li v-for="row in data.items" :key="row.id" class="card">
        <RouterLink :to="`/draws/${row.id}`"><b>{{ row.year }}年第{{ row.quarter }}季度</b> {{ row.number }}</RouterLink>
        <p>{{ row.classes.filter(one => Number(one.objects)).map(one => `${one.name} ${one.objects} 家抽 ${one.count} 家`).join('，') }}</p>
        <p class="hint">{{ plainText(row.agency) }} · {{ dayText(row.sealedAt) }}封存 · {{ words.DrawState[row.state].word }}</p>
      </li></ul>
      <nav v-if="data.total > data.size" aria-label="翻页">
        <button type="button" :disabled="page === 1" @click="turnPage(-1)">上一页</button> 第 {{ page }} 页，共 {{ data.total }} 次
        <button type="button" :disabled="page * data.size >= data.total" @click="turnPage(1)">下一页</button>
      </nav>
    </template>
  </LoadState>
</template>

<style scoped>
.empty { padding: var(--gap-6); }
nav { margin-top: var(--gap-4); text-align: center; }
</style>
