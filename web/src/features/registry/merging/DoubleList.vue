<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import MergeForm from './MergeForm.vue'

/** 疑似重复: shows side by side the source files that may belong to the same enterprise. */
const divisions = useDivisions()
const load = useLoad(() => get('/api/sources/doubles', divisions.scope))
useLive('sources', () => void load.reload())
type SourceRef = { id: string, name: string }
const isMergeOpen = ref(false)
const [from, into] = [shallowRef<SourceRef>({ id: '', name: '' }), shallowRef<SourceRef>()]
function openMerge(one: SourceRef, other: SourceRef) { [from.value, into.value, isMergeOpen.value] = [one, other, true] }
</script>

<template>
  <article class="card">
    <h1>疑似重复的企业</h1>
    <p class="hint">名称仅组织形式不同，位置相同、名称相近，或排污许可证编号相同。请核对营业执照后再合并。</p>
    <LoadState :load="load">
      <template #default="{ data }">
        <p v-if="!data.length">暂无疑似重复的企业。</p>
        <section v-for="pair in data" :key="pair.sources.map(one => one.id).join()">
          <h2>{{ pair.why }}</h2>
          <p v-for="(one, at) in pair.sources" :key="one.id">
            <RouterLink :to="`/sources/${one.id}`">{{ plainText(one.name) }}</RouterLink>
            <span class="muted">{{ one.creditCode ?? '无代码' }} · {{ one.divisionName }} · 排放口 {{ one.outlets }} 个</span>
            <el-button v-if="at > 0" size="small" @click="openMerge(one, pair.sources[0]!)">并入“{{ pair.sources[0]!.name }}”</el-button>
          </p>
        </section>
      </template>
    </LoadState>
    <MergeForm v-model:open="isMergeOpen" :source="from" :into="into" @done="load.reload()" />
  </article>
</template>

<style scoped>
section { padding: var(--gap-3) 0; border-bottom: 1px solid var(--line); }
section p { display: flex; flex-wrap: wrap; gap: 4px var(--gap-3); align-items: center; padding: 3px 0; }
h2 { font-size: 14px; color: var(--ink-2); }
</style>
