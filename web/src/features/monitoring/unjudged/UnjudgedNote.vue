<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'

/** A warning about unjudged data, shown wherever the absence of a verdict could be read as compliance. */
const props = defineProps<{ enterpriseId?: string }>()
const session = useSession()
const divisions = useDivisions()
const load = useLoad(async () => {
  const scopeFilter = props.enterpriseId ? { enterpriseId: props.enterpriseId } : divisions.scope
  return session.may('readReadings') ? (await get('/api/unjudged', { ...scopeFilter, state: 'open', size: 1 })).total : 0
})
watch(() => divisions.scope, () => void load.reload())
useLive('verdicts', () => void load.reload(), 10_000)
const path = computed(() => `/unjudged?state=open${props.enterpriseId ? `&enterpriseId=${props.enterpriseId}` : ''}`)
</script>

<template>
  <p v-if="load.data.value" class="unjudged" role="status">
    {{ load.data.value }} 个排放口有数据未判定，无法判断是否达标。<RouterLink :to="path">查看原因 ›</RouterLink>
  </p>
</template>

<style scoped>
.unjudged { margin: 0; padding: 6px var(--gap-4); background: #fdf6e3; color: var(--near-text); }
</style>
