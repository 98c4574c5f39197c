<script setup lang="ts">
import { ref, watch } from 'vue'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { paperDate, plainText } from '@/ui/format'
import PublicDailyFines from './PublicDailyFines.vue'

/** Seizures and orders on production, each with its extension and its end. */
const kinds = { seizures: '查封扣押', curbs: '限产停产' }
const kind = ref<keyof typeof kinds>('seizures')
const q = ref('')
const page = ref(1)
const load = useLoad(() => (kind.value === 'seizures'
  ? get('/api/public/seizures', { q: q.value, page: page.value }) : get('/api/public/curbs', { q: q.value, page: page.value })))
watch([kind, page], () => void load.reload())
watch(kind, () => { page.value = 1 })
function search() {
  if (page.value === 1) void load.reload()
  page.value = 1
}
</script>

<template>
  <h1>查封扣押和限产停产</h1>
  <p class="hint">已实施的查封、扣押和责令限制生产、停产整治，以及延期和解除的情况。</p>
  <form class="line in-row-wide" role="search" @submit.prevent="search">
    <label v-for="(word, key) in kinds" :key="key"><input v-model="kind" type="radio" :value="key"> {{ word }}</label>
    <input v-model="q" type="search" aria-label="当事人或文号" placeholder="当事人或文号">
    <button type="submit">查找</button>
  </form>
  <LoadState :load="load">
    <template #default="{ data }">
      <p v-if="data.items.length === 0" class="card">暂无记录。</p>
      <article v-for="row in data.items.filter(one => one.withdrawal)" :key="row.id" class="card">
        <b>{{ row.number }}</b> {{ row.measure }}（已撤回公开）
        <p>{{ plainText(row.withdrawal ?? '') }}</p>
      </article>
      <article v-for="row in data.items.filter(one => !one.withdrawal)" :key="row.id" class="card">
        <b>{{ plainText(row.partyName) }}</b> {{ row.measure }}{{ row.endedOn ? '（已解除）' : '' }}
        <p>{{ row.ground }}</p>
        <p class="hint">
          {{ row.agency }} {{ row.number }}；{{ paperDate(row.from) }} 起{{ row.until ? `，期限至 ${paperDate(row.until)}` : '' }}{{
            row.extendedOn ? `（${paperDate(row.extendedOn)} 批准延长）` : ''
          }}{{ row.partsReleasedOn.map(day => `；${day} 部分解除`).join('') }}{{ row.endedOn ? `；${paperDate(row.endedOn)} 解除` : '' }}
        </p>
      </article>
      <p v-if="data.total > data.size" class="line in-row-wide">
        <button type="button" :disabled="page === 1" @click="page--">上一页</button>
        第 {{ page }} 页，共 {{ data.total }} 条
        <button type="button" :disabled="page * data.size >= data.total" @click="page++">下一页</button>
      </p>
    </template>
  </LoadState>
  <PublicDailyFines />
</template>

<style scoped>
.card, .line { margin-top: var(--gap-3); }
input[type='search'], button { padding: 6px 12px; border: 1px solid var(--line); border-radius: 4px; background: var(--surface); font: inherit; }
</style>
