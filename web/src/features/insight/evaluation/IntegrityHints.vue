<script setup lang="ts">
import { watch } from 'vue'
import { get } from '@/api/client'
import type { QueryOf } from '@/api/served'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

const props = defineProps<{ asked: QueryOf<'/api/evaluation/hints'> }>()
const load = useLoad(() => get('/api/evaluation/hints', props.asked))
watch(() => props.asked, () => void load.reload())
</script>

<template>
  <section class="card">
    <h2>廉政风险提示</h2>
    <p>以下仅为记录中的规律，不构成对任何人的认定。仅局领导和执法负责人可查看，不写入评估结论。</p>
    <LoadState :load="load" :rows="2">
      <template #default="{ data }">
        <p class="hint">提示条件：{{ data.conditions }}</p>
        <p v-if="!data.hints.length" class="none">该时段无需要提示的情况。</p>
        <ul v-else tabindex="0" aria-label="廉政风险提示">
          <li v-for="hint in data.hints" :key="hint.rows.path">
            <el-tag type="info">{{ hint.kind }}</el-tag>
            <span><b>{{ plainText(hint.officer) }}</b>：{{ plainText(hint.pattern) }}。<span class="hint">{{ hint.advice }}</span></span>
            <RouterLink :to="hint.rows.path">查看记录</RouterLink>
          </li>
        </ul>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
ul { max-height: 420px; overflow-y: auto; margin: var(--gap-2) 0 0; padding: 0; list-style: none; }
li { display: flex; align-items: baseline; gap: var(--gap-3); padding: 6px 0; border-top: 1px solid var(--line); } li a { flex: none; margin-left: auto; }
.none { margin-top: var(--gap-2); }
</style>
