<script setup lang="ts">
import { moneyText } from './format'

/** Shows an amount given in fen; `bare` omits the unit, for when the column heading has it. */
withDefaults(defineProps<{ fen?: number | null, none?: string, bare?: boolean }>(), { fen: undefined, none: '无' })
</script>

<template><span class="number" :class="{ hint: fen === undefined || fen === null }">
  {{ fen === undefined || fen === null ? none : bare ? moneyText(fen).replace(/ .*/, '') : moneyText(fen) }}
</span></template>
