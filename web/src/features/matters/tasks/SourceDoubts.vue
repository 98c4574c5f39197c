<script setup lang="ts">
import { get } from '@/api/client'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** Inconsistencies in a source's data, for the officers who plan or make a visit. */
const props = defineProps<{ enterpriseId: string }>()
const { data, reload } = useLoad(() => get(`/api/source-doubts/${props.enterpriseId}`))
useLive(['permits', 'cross-hits'], () => void reload())
</script>

<template>
  <section v-if="data?.length" class="doubts" aria-label="数据疑点">
    <p v-for="one in data" :key="one.path + one.text" class="one-line" :title="plainText(one.text)">
      <b>疑点</b> <RouterLink :to="one.path">{{ plainText(one.title) }}</RouterLink> <span class="hint">{{ plainText(one.text) }}</span>
    </p>
  </section>
</template>

<style scoped>
.doubts { margin-bottom: var(--gap-2); padding: var(--gap-2) var(--gap-3); border-left: 3px solid var(--near); background: var(--surface); }
</style>
