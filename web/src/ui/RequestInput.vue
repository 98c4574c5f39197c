<script setup lang="ts">
import type { AskedField } from '@/api/forms'
import type { StoredFile } from '@/api/served'
import { optionsOf } from './tone'
import CountyPicker from './CountyPicker.vue'
import DivisionSelect from './DivisionSelect.vue'
import FileUpload from './FileUpload.vue'
import FirmPicker from './FirmPicker.vue'
import MomentPicker from './MomentPicker.vue'
import NamePicker from './NamePicker.vue'
import type { Picks } from './names'
import PersonPicker from './PersonPicker.vue'
import { dayOfCell } from './format'

/** The input control of one field, chosen by the field's kind. */
defineProps<{
  id: string
  kind: Exclude<AskedField['kind'], 'ticks' | 'rows'> | 'body'
  /** The label beside a checkbox, or the name of a radio group. */
  label?: string
  required?: boolean
  /** The maximum number of characters of a text. */
  most?: number
  /** The size of the largest file. */
  mostBytes?: number
  example?: string
  /** Whether a number has no decimals. */
  whole?: boolean
  /** Whether a day is out of bounds. Such a day is only greyed: a picker would drop a typed day that it forbids, whereas the server refuses it with a
   * message. */
  unfit?: (day: string) => boolean
  /** The unit shown after a text input. */
  unit?: string | null
  choices?: readonly (readonly [key: string, word: string])[]
  /** Suggested texts; a different text may be typed. */
  offers?: readonly string[]
  /** The register from which a text is chosen; its `offers` come first. */
  picks?: Picks
  disabled?: boolean
}>()
const value = defineModel<unknown>({ required: true })
</script>

<template>
  <FileUpload v-if="kind === 'files' || kind === 'file'" :id="id" v-model="value as StoredFile[]" :multiple="kind === 'files'" :most-bytes="mostBytes" />
  <PersonPicker v-else-if="picks === 'colleagueId'" :id="id" v-model="value as string" :multiple="kind === 'several'" />
  <NamePicker v-else-if="picks || kind === 'body'" :id="id" :picks="picks ?? 'body'" :first="offers" :model-value="(value as string)"
    @update:model-value="name => { value = name }" />
  <FirmPicker v-else-if="kind === 'firm'" :id="id" :model-value="(value as string)" @update:model-value="firm => { value = firm }" />
  <CountyPicker v-else-if="kind === 'county'" :id="id" :model-value="(value as string)" @update:model-value="county => { value = county }" />
  <DivisionSelect v-else-if="kind === 'division'" :id="id" v-model="value as string" :clearable="!required" />
  <el-switch v-else-if="kind === 'flag'" :id="id" :model-value="Boolean(value)" @update:model-value="on => { value = on }" />
  <el-checkbox v-else-if="kind === 'tick'" :id="id" v-model="value as boolean" class="tick">
    {{ label }}<span v-if="required" class="must" aria-hidden="true"> 必选</span>
  </el-checkbox>
  <el-radio-group v-else-if="kind === 'radio'" v-model="value as string" :aria-label="label">
    <el-radio v-for="[key, word] in choices" :key="key" :value="key" border>{{ word }}</el-radio>
  </el-radio-group>
  <el-checkbox-group v-else-if="kind === 'checkboxes'" v-model="value as string[]" :aria-label="label">
    <el-checkbox v-for="[key, word] in choices" :key="key" :value="key">{{ word }}</el-checkbox>
  </el-checkbox-group>
  <el-input v-else-if="kind === 'password'" :id="id" v-model="value as string" type="password" show-password autocomplete="new-password"
    :placeholder="example" />
  <el-input-number v-else-if="kind === 'number' || kind === 'money'" :id="id" :model-value="(value as number | null)" :controls="false"
    v-bind="kind === 'money' ? { min: 0, precision: 2, class: 'money' } : whole ? { precision: 0 } : {}"
    @update:model-value="number => { value = number ?? null }" />
  <el-date-picker v-else-if="kind === 'day'" :id="id" :model-value="(value as string)" value-format="YYYY-MM-DD"
    :cell-class-name="(cell: Date) => (unfit?.(dayOfCell(cell)) ? 'unfit-day' : '')"
    @update:model-value="(day: string | null) => { value = day }" />
  <MomentPicker v-else-if="kind === 'moment'" :id="id" :model-value="(value as string)" @update:model-value="moment => { value = moment ?? null }" />
  <el-select v-else-if="kind === 'choice' || kind === 'several'" :id="id" :model-value="(value as string)" :clearable="!required" :disabled="disabled"
    :placeholder="example || '请选择'" :multiple="kind === 'several'" :filterable="(choices?.length ?? 0) > 10"
    @update:model-value="(key: string) => { value = key || null }">
    <el-option v-for="[key, word] in choices" :key="key" :value="key" :label="word" />
  </el-select>
  <el-select v-else-if="kind === 'text' && offers?.length" :id="id" :model-value="(value as string) || undefined" filterable allow-create default-first-option
    clearable placeholder="选择，或输入后回车" @update:model-value="(text?: string) => { value = text ?? '' }" :options="optionsOf(offers)" />
  <el-input v-else :id="id" :model-value="(value as string)" :type="kind === 'long' ? 'textarea' : 'text'" :autosize="{ minRows: 3, maxRows: 12 }"
    :maxlength="most" :placeholder="example" @update:model-value="text => { value = text }">
    <template v-if="unit" #append>{{ unit }}</template>
  </el-input>
</template>

<style scoped>
.money { width: 220px; }
.el-checkbox-group .el-checkbox { height: auto; min-height: 32px; white-space: normal; }
.must { color: var(--overdue-text); font-size: 12px; font-weight: 400; }
.tick { height: auto; min-height: 24px; white-space: normal; }
</style>
