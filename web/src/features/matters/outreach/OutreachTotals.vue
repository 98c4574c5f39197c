<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'

/** The sums of the records that a list shows. */
const props = defineProps<{ q?: string, from?: string, to?: string, material?: string }>()
const divisions = useDivisions()
const query = computed(() => ({
  q: props.q || undefined, from: props.from || undefined, to: props.to || undefined, material: props.material || undefined, ...divisions.scope,
}))
const { data, reload } = useLoad(() => get('/api/outreach/totals', query.value))
watch(query, () => void reload())
useLive('tasks', () => void reload())
</script>

<template>
  <p v-if="data" class="inset">普法 <b>{{ data.visits }}</b> 次，对象 <b>{{ data.targets }}</b> 家，<b>{{ data.people }}</b> 人次，发放材料 <b>{{ data.copies }}</b> 份</p>
</template>

<style scoped>
b { font-size: 18px; }
</style>
