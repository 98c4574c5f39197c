<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get, Problem } from '@/api/client'
import type { Answer } from '@/api/served'
import { words } from '@/api/words'
import { dayText, plainText, shortText } from '@/ui/format'

/** Looks up the answer to a question about a figure, by the code that the sender received. */
const code = ref('')
const doubt = shallowRef<Answer<'/api/public/doubts/{code}'>>()
const fault = ref('')
async function lookUp() {
  [doubt.value, fault.value] = [undefined, '']
  try {
    doubt.value = await get(`/api/public/doubts/${encodeURIComponent(code.value.trim())}`)
  }
  catch (problem) {
    fault.value = problem instanceof Problem && problem.code === 'not-found' ? '查询码不存在，请核对后重试。' : '暂时无法查询，请稍后再试。'
  }
}
</script>

<template>
  <h1>查质疑答复</h1>
  <form class="gap-around" role="search" @submit.prevent="lookUp">
    <input v-model="code" required maxlength="20" placeholder="12 位查询码" aria-label="查询码"> <button type="submit">查询</button>
  </form>
  <p v-if="fault" role="alert">{{ fault }}</p>
  <section v-if="doubt" class="card">
    <h2>{{ plainText(doubt.enterpriseName) }}</h2>
    <p>{{ plainText(doubt.figure) }} · {{ shortText(doubt.raisedAt) }} 提出</p>
    <p>{{ plainText(doubt.text) }}</p>
    <p><b>{{ words.DoubtState[doubt.state].word }}</b><template v-if="doubt.state === 'raised'">，将在 {{ dayText(doubt.dueAt) }}前答复</template></p>
    <p v-if="doubt.answer">{{ plainText(doubt.answer) }}</p>
    <p v-if="doubt.answeredAt" class="by">{{ plainText(doubt.answeredBy) }} · {{ shortText(doubt.answeredAt) }}</p>
  </section>
</template>

<style scoped>
input { padding: 10px 12px; border: 1px solid #cfd7d3; border-radius: var(--radius); font-size: 15px; }
button { padding: 10px 18px; border: 1px solid var(--accent); border-radius: var(--radius); background: var(--accent); color: #fff; cursor: pointer; }
</style>
