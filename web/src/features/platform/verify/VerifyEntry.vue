<script setup lang="ts">
import { computed, onMounted, ref, shallowRef } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import { verify, type Outcome } from './verify'

const route = useRoute()
const searchText = ref(String(route.query.sha256 ?? route.query.index ?? ''))
const outcome = shallowRef<Outcome>()
const problem = shallowRef<Problem>()
const awaitsCheckpoint = ref(false)
const busy = ref(false)

const hasPassed = computed(() => outcome.value?.steps.every(step => step.right) ?? false)

async function check() {
  const text = searchText.value.trim()
  if (!text || busy.value) return
  busy.value = true
  outcome.value = problem.value = undefined
  awaitsCheckpoint.value = false
  try {
    if (/^\d{1,15}$/.test(text)) {
      outcome.value = await verify(Number(text))
    }
    else {
      const place = await get('/api/log/find', { sha256: text })
      if (place.index === null) awaitsCheckpoint.value = true
      else outcome.value = await verify(place.index, text)
    }
  }
  catch (thrown) {
    problem.value = asProblem(thrown)
  }
  finally {
    busy.value = false
  }
}

onMounted(check)
</script>

<template>
  <h1>公开文本核验</h1>
  <p class="hint">每一步执法行为和每一份证据的校验值均按顺序记入存证日志，日志只能追加，不能改动。核验在您的浏览器中完成，不依赖服务器的结论。</p>
  <form class="gap-around" @submit.prevent="check">
    <label for="what">公开文本的校验值（64 位），或条目序号</label>
    <div class="line">
      <input id="what" v-model="searchText" type="text" autocomplete="off" spellcheck="false">
      <button type="submit" :disabled="busy || !searchText.trim()">{{ busy ? '正在核验…' : '核验' }}</button>
    </div>
  </form>
  <p v-if="problem" class="card gap-below" role="alert">
    {{ problem.status === 404 ? '日志中没有与此相符的公开文本或条目。请核对校验值是否完整；若文本来自他处，可能已被改动。' : problem.message }}
  </p>
  <p v-else-if="awaitsCheckpoint" class="card gap-below" role="status">已公开，正在等待下一个检查点，通常不超过一分钟，请稍后再核验。</p>
  <section v-else-if="outcome" class="card gap-below" :class="hasPassed ? 'right' : 'wrong'" role="status">
    <h2>{{ hasPassed ? '核验通过：条目在日志中，未被改动' : '核验未通过' }}</h2>
    <ol>
      <li v-for="step in outcome.steps" :key="step.title"><b>{{ step.title }}：{{ step.right ? '相符' : '不符' }}</b><span>{{ step.detail }}</span></li>
    </ol>
  </section>
  <p class="hint">
    核验整份案卷请下载证据包，到 <RouterLink to="/verify">核验证据包</RouterLink> 页，或用随产品提供的离线核验工具核验。日志的公钥和历次检查点见
    <RouterLink to="/checkpoints">存证检查点</RouterLink>。
  </p>
</template>

<style scoped>
.line { display: flex; gap: var(--gap-2); margin-top: 4px; }
input { flex: 1; min-width: 0; height: 40px; padding: 0 12px; border: 1px solid #cfd7d3; border-radius: var(--radius); font: 14px var(--mono); }
button { height: 40px; padding: 0 20px; border: 0; border-radius: var(--radius); background: var(--accent); color: #fff; cursor: pointer; white-space: nowrap; }
button:disabled { opacity: .5; }
.right { border-left: 3px solid var(--in-time); }
.wrong { border-left: 3px solid var(--overdue); }
.wrong h2 { color: var(--overdue-text); }
ol { padding-left: 1.4em; }
li span { display: block; color: var(--ink-2); overflow-wrap: anywhere; }
</style>
