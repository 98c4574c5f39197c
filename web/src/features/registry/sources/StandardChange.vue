<script setup lang="ts">
import { computed } from 'vue'
import { useChoices } from './useChoices'

/** Warns beside a standard that it has been amended or replaced since the edition whose limits the program holds. */
const props = defineProps<{ standardNo: string }>()
const { standards } = useChoices()
const changeNote = computed(() => standards.value.find(one => one.standardNo === props.standardNo)?.changed)
</script>

<template><span v-if="changeNote" class="changed">注意：{{ changeNote }}</span></template>

<style scoped>
.changed { display: block; flex-basis: 100%; color: var(--near-text); font-size: 13px; }
</style>
