<script setup lang="ts">
import { encode } from 'uqr'
import { computed } from 'vue'

/** Shows a text as a QR code, black on white even in night mode. */
const props = defineProps<{ text: string, label: string }>()
const code = computed(() => {
  const { size, data } = encode(props.text, { border: 3 })
  return { size, path: data.flatMap((row, y) => row.map((dark, x) => dark ? `M${x} ${y}h1v1h-1z` : '')).join('') }
})
</script>

<template>
  <svg :viewBox="`0 0 ${code.size} ${code.size}`" role="img" :aria-label="label" shape-rendering="crispEdges"><path :d="code.path" /></svg>
</template>

<style scoped>
svg { display: block; width: 100%; max-width: 340px; margin: 0 auto; background: #fff; }
</style>
