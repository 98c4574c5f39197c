<script setup lang="ts">
import { ref, watch } from 'vue'
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'
import { paperDate, plainText } from '@/ui/format'

/** The orders to rectify behind each published daily fine; nothing while there is none. */
const page = ref(1)
const { data, reload } = useLoad(() => get('/api/public/daily-fines', { page: page.value }))
watch(page, () => void reload())
</script>

<template>
  <section v-if="data?.total" aria-label="按日连续处罚的责令改正决定">
    <h2>按日连续处罚的责令改正决定</h2>
    <article v-for="row in data.items" :key="row.id" class="card">
      <b>{{ plainText(row.partyName) || '自然人' }}</b> {{ plainText(row.violation) }}
      <p v-for="order in row.orders" :key="order.number">
        {{ order.number }} 责令改正，{{ paperDate(order.servedOn) }} 送达；{{ paperDate(order.reinspectedOn) }} 复查时拒不改正，计罚 {{ order.days }} 日
      </p>
      <p class="hint">{{ row.agency }} {{ row.number }}</p>
    </article>
    <p v-if="data.total > data.size" class="line in-row-wide">
      <button type="button" :disabled="page === 1" @click="page--">上一页</button>
      第 {{ page }} 页，共 {{ data.total }} 条
      <button type="button" :disabled="page * data.size >= data.total" @click="page++">下一页</button>
    </p>
  </section>
</template>

<style scoped>
section, .card, .line { margin-top: var(--gap-3); }
button { padding: 6px 12px; border: 1px solid var(--line); border-radius: 4px; background: var(--surface); font: inherit; }
</style>
