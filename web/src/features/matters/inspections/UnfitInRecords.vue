<script setup lang="ts">
import { watch } from 'vue'
import { get } from '@/api/client'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import UnfitValues from './UnfitValues.vue'

/** Checks the values measured in these records against the current equipment registry. The result is shown separately, because a sealed record does not
 * change. */
const props = defineProps<{ ids: string[], named?: boolean }>()
const { data, problem, reload } = useLoad(async () => (props.ids.length ? get('/api/inspections/unfit-values', { ids: props.ids }) : []))
watch(() => props.ids.join(), () => void reload())
useLive('equipment', () => void reload())
</script>

<template>
  <p v-if="problem" class="hint">仪器检定情况核对失败：{{ problem.title }}</p>
  <UnfitValues v-else-if="data" :values="data" :named="named" />
</template>
