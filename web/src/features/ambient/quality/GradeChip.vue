<script setup lang="ts">
import { paint, type Grade } from './quality'

/** The name of an air or water grade on that grade's colour. */
defineProps<{ grade?: Grade | null, none?: string }>()
</script>

<template>
  <span class="grade" :style="paint(grade)"><slot>{{ grade?.name ?? none ?? '无数据' }}</slot></span>
</template>

<style scoped>
.grade { display: inline-block; min-width: 2.6em; padding: 1px 7px; border-radius: var(--radius); text-align: center; white-space: nowrap; }
</style>
