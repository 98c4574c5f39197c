<script setup lang="ts">
import { computed, inject, useId } from 'vue'
import FieldOrigin from './FieldOrigin.vue'
import { formTie } from './form'
import type { Origin } from './knownValues'

/** A field of a form: label above, hint, and beneath it the origin of a prefilled value and the faults. The slot gets the id for the control. */
const props = defineProps<{ field: string, label: string, required?: boolean, hint?: string, origin?: Origin }>()

const id = `f${useId()}`
const tie = inject(formTie, undefined)
tie?.name(props.field, props.label, id)
const faults = computed(() => tie?.errors.value[props.field] ?? [])
</script>

<template>
  <div class="form-field" :class="{ faulty: faults.length }" :data-field="field">
    <label v-if="label" :for="id">{{ label }}<span v-if="required" class="must"> 必填</span></label>
    <p v-if="hint" class="hint">{{ hint }}</p>
    <slot :id="id" />
    <FieldOrigin v-if="origin" :origin="origin.origin" :path="origin.path" />
    <p v-for="fault in faults" :key="fault" class="fault small-text">{{ fault }}</p>
  </div>
</template>

<style scoped>
.form-field { display: flex; flex-direction: column; gap: 4px; min-width: 0; }
label { color: var(--ink); font-weight: 600; font-size: 13px; }
.must { color: var(--overdue-text); font-weight: 400; font-size: 12px; }
.hint { font-size: 12px; }
.faulty :deep(.el-input__wrapper), .faulty :deep(.el-textarea__inner), .faulty :deep(.el-select__wrapper) { box-shadow: 0 0 0 1px var(--overdue) inset; }
</style>
