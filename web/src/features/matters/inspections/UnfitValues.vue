<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { plainText, shortText } from '@/ui/format'

/** Values whose instrument was not calibrated when they were measured. */
defineProps<{ values: readonly Schemas['UnfitValue'][], /** Each names its record. */ named?: boolean }>()
</script>

<template>
  <div v-if="values.length" class="unfit box-refused" role="note">
    <b class="fault">{{ values.length }} 个现场测量值不能作为证据：测量当天仪器无有效检定</b>
    <p v-for="({ value, instrumentNumber, why, path }, at) in values" :key="at">
      <template v-if="named"><RouterLink :to="`/inspections/${value.recordId}`">{{ value.recordNumber }}</RouterLink> {{ plainText(value.target) }}，</template>
      {{ plainText(value.words) }}（{{ shortText(value.at) }}）。仪器
      <RouterLink v-if="path" :to="path">{{ instrumentNumber }}</RouterLink><template v-else>{{ instrumentNumber }}</template> {{ why }}。
    </p>
  </div>
</template>

<style scoped>
.unfit:not(:last-child) { margin-bottom: var(--gap-2); }
p { margin: 2px 0 0; }
</style>
