<script setup lang="ts">
import { computed, inject } from 'vue'
import { numberText } from '@/ui/format'
import { rowsIn, sumIn, viewKey, type Tally } from './screen'

/** A number that opens its rows in another tab, so that the screen keeps running. With `says` the number is part of a sentence, which is omitted at zero. */
const props = defineProps<{ tally: Tally, division?: string, says?: boolean }>()
const view = inject(viewKey)!
const division = computed(() => props.division ?? view.division.value)
const value = computed(() => sumIn(props.tally.parts, division.value))
</script>

<template>
  <RouterLink v-if="value || !says" :to="rowsIn(tally, division)" target="_blank" :title="tally.definition">
    <slot :value="numberText(value)">{{ numberText(value) }}{{ says ? ` ${tally.unit}${tally.title}` : '' }}</slot>
  </RouterLink>
</template>
