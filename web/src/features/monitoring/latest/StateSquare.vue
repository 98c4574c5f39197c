<script setup lang="ts">
import type { LatestState } from './latest'

/** An outlet's state as a small square. The state's name appears beside the square or in its tooltip. */
defineProps<{ state: LatestState }>()
</script>

<template><i class="square" :class="state" /></template>

<style scoped>
.square { flex: none; width: 10px; height: 10px; border-radius: 2px; }
.over { background: var(--overdue); }
.near { background: #e3b03c; }
.missing { background: linear-gradient(135deg, #fff 0 42%, #7d8681 42% 58%, #fff 58%); box-shadow: inset 0 0 0 1px #7d8681; }
.marked { background: #9dbce0; }
.stopped { background: #dfe3e1; }
.noLimit { box-shadow: inset 0 0 0 1px #b4bcb8; }
.unjudged { box-shadow: inset 0 0 0 2px #e3b03c; }
.normal { background: #cfe2db; }
</style>
