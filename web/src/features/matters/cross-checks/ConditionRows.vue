<script setup lang="ts">
import { computed } from 'vue'
import { words } from '@/api/words'
import type { Condition } from './own'

/** Edits conditions that must all hold. Each compares a column with a value, or with a multiple of another column. */
const props = defineProps<{ title: string, fields: readonly string[] }>()
const rows = defineModel<Condition[]>({ required: true })
const options = computed(() => props.fields.map(value => ({ value, label: value })))
const add = () => { rows.value = [...rows.value, { field: '', sign: 'above', value: '' }] }
const remove = (row: Condition) => { rows.value = rows.value.filter(one => one !== row) }
</script>

<template>
  <fieldset>
    <legend>{{ title }} <button type="button" class="as-link" @click="add">添加条件</button></legend>
    <div v-for="(row, at) in rows" :key="at" class="row">
      <el-select v-model="row.field" filterable placeholder="哪一列" aria-label="哪一列" :options="options" />
      <el-select v-model="row.sign" aria-label="怎样比">
        <el-option v-for="(sign, key) in words.CrossSign" :key="key" :value="key" :label="sign.word" />
      </el-select>
      <template v-if="row.sign !== 'empty' && row.sign !== 'filled'">
        <el-select v-model="row.other" clearable filterable placeholder="另一列，可不选" aria-label="另一列" :options="options" />
        <el-input v-model="row.value" maxlength="40" :placeholder="row.other ? '的几倍，可不填' : '数字、日期或文字'" aria-label="值" />
      </template>
      <button type="button" class="as-link" @click="remove(row)">删去</button>
    </div>
  </fieldset>
</template>

<style scoped>
fieldset { min-width: 0; margin: 0 0 var(--gap-3); padding: 0; border: 0; } legend { padding: 0; } legend button { margin-left: var(--gap-2); }
.row { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1); margin-top: var(--gap-1); } .row > :not(button) { flex: 1 1 130px; width: auto; }
</style>
