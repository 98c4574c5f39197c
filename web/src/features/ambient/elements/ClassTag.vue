<script setup lang="ts">
import type { Schemas } from '@/api/served'

/** The name of a quality class, beside the colour that its law file gives it. */
defineProps<{ grade: Schemas['ElementLawGrade'] | null }>()
</script>

<template>
  <span class="unbroken"><i :style="{ background: grade?.colour }" />{{ grade?.name ?? '未评价' }}</span>
</template>

<style scoped>
i { display: inline-block; width: 12px; height: 12px; margin-right: 6px; border: 1px solid rgb(0 0 0 / 25%); border-radius: 2px; vertical-align: -1px; }
</style>
