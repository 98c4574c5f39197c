<script setup lang="ts">
import { computed } from 'vue'

/** A change compared with the previous year. A rise counts as worse, unless `rises` is set. */
const props = defineProps<{ change: number | null, rises?: boolean, unit?: string }>()
const tone = computed(() => (!props.change ? '' : props.change > 0 === props.rises ? 'better' : 'worse'))
</script>

<template>
  <td :class="tone">{{ change === null ? '—' : change === 0 ? '持平' : `${change > 0 ? '升' : '降'} ${Math.abs(change).toFixed(1)}${unit ?? '%'}` }}</td>
</template>
