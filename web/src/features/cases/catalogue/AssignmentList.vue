<script setup lang="ts">
import { useDivisions } from '@/frame/divisions'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import { factText, plainText } from '@/ui/format'
import type { Entry } from './cause'

/** The local documents that give the bureau the power to punish a cause whose articles leave that open. */
defineProps<{ editing: boolean }>()
const list = defineModel<Entry['assignments']>({ required: true })
const divisions = useDivisions()
const dateProps = { 'type': 'date', 'value-format': 'YYYY-MM-DD', 'value-on-clear': null } as const
</script>

<template>
  <section class="card" :class="{ near: !list.length }">
    <header>
      <h2>本地的职责分工</h2>
      <button v-if="editing" type="button" class="as-link"
        @click="list.push({ document: '', area: divisions.home?.division ?? null, from: null, until: null })">＋ 登记一份文件</button>
    </header>
    <template v-for="(one, at) in list" :key="at">
      <div v-if="editing" class="line">
        <el-input v-model="one.document" maxlength="300" placeholder="名称、文号和条款，如《某市大气污染防治职责分工》（某政发〔2026〕5号）第三条" aria-label="分工的文件" />
        <DivisionSelect v-model="one.area" above aria-label="适用区域" />
        <el-date-picker v-model="one.from" v-bind="dateProps" placeholder="施行日期" aria-label="施行日期" />
        <el-date-picker v-model="one.until" v-bind="dateProps" placeholder="最后一日（选填）" aria-label="最后一日" />
        <button type="button" class="as-link" @click="list.splice(at, 1)">删除</button>
      </div>
      <p v-else>{{ plainText(one.document) }} <span class="hint">{{ factText(one.from ?? '') }} 至 {{ factText(one.until ?? '今') }}</span></p>
    </template>
    <p class="hint">
      {{ list.length ? '告知书和决定书引用该文件。' : '条文将处罚权授予当地指定的部门。未登记明确由生态环境部门行使该处罚权的文件时，不能按这些条款处罚；如有该文件，请点击“修改”后登记。' }}
    </p>
  </section>
</template>

<style scoped>
header { display: flex; align-items: baseline; justify-content: space-between; margin-bottom: var(--gap-2); }
.near { border-color: #e6cf94; background: #fffaeb; }
.line { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)) auto; gap: var(--gap-2); margin-bottom: var(--gap-2); }
.line > :first-child { grid-column: 1 / -1; } .line :deep(.el-date-editor.el-input) { width: 100%; }
</style>
