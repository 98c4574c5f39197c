<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { dayText, plainText } from '@/ui/format'

/** The application to the court for enforcement, and the court's rulings. */
defineProps<{ execution: Schemas['Execution'] }>()
</script>

<template>
  <p v-if="execution.appliedToCourtOn">{{ dayText(execution.appliedToCourtOn) }} 向{{ plainText(execution.court ?? '法院') }}申请强制执行</p>
  <p v-if="execution.courtAcceptedOn">{{ dayText(execution.courtAcceptedOn) }} 法院受理 {{ plainText(execution.courtNumber ?? '') }}</p>
  <p v-for="(ruling, at) in execution.rulings" :key="at">
    {{ dayText(ruling.on) }} 裁定<b>{{ words.RulingResult[ruling.result].word }}</b>（{{ plainText(ruling.number) }}）：{{ plainText(ruling.reason) }}
    <a v-for="one in ruling.fileIds" :key="one" :href="`/api/files/${one}`" download>裁定书 </a>
  </p>
</template>
