<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import ImportPage from '@/features/registry/imports/ImportPage.vue'
import PageTitle from '@/frame/PageTitle.vue'
import { confirmAction, perform } from '@/ui/feedback'
import { dayText, plainText } from '@/ui/format'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import OwnTableForm from './OwnTableForm.vue'

type Table = Schemas['ChangeOwnTablesRow']

/** The import of the tables that are compared, and below it the tables that the bureau has defined. */
const { data: tables, reload } = useLoad(() => get('/api/cross-tables'))
useLive(['cross-hits', 'imports'], () => void reload())

const editing = shallowRef<{ table?: Table, file?: File }>()
const isFormOpen = ref(false)
const input = ref<HTMLInputElement>()
function edit(table?: Table, file?: File) {
  editing.value = { table, file }
  isFormOpen.value = true
}
function onFilePicked() {
  const file = input.value?.files?.[0]
  if (file) edit(undefined, file)
  input.value!.value = ''
}

// The import reads its kinds once, so it begins anew after each change. The sheet that a table was made from is imported at once.
const importing = shallowRef<{ edition: number, kind?: string, file?: File }>({ edition: 0 })
function restartImport(kind?: string, file?: File) {
  importing.value = { edition: importing.value.edition + 1, kind, file }
  void reload()
}
async function remove(table: Table) {
  if (!await confirmAction(`“${table.name}”及已导入的数据将被删除，无法恢复。`, '删除')) return
  await perform(() => call('POST', `/api/cross-tables/${table.id}/remove`, { version: table.version }), '已删除')
  restartImport()
}
</script>

<template>
  <template v-if="importing.file">
    <PageTitle />
    <p><button type="button" class="as-link" @click="restartImport(importing.kind)">‹ 导入别的表格</button></p>
  </template>
  <section v-else class="card own gap-below" aria-label="本局自建的表">
    <header>
      <h2>本局自建的表</h2>
      <span class="hint">如下列种类中没有所需的表，可选择文件并说明各列含义后导入、比对。</span>
      <input ref="input" type="file" accept=".xlsx,.xls,.csv,.txt" class="only-read" tabindex="-1" aria-hidden="true" @change="onFilePicked">
      <el-button @click="input?.click()">用文件新建</el-button>
    </header>
    <p v-for="table in tables" :key="table.id">
      <b>{{ plainText(table.name) }}</b>
      <span class="hint">
        {{ table.columns.length }} 列，{{ table.exportedOn ? `${dayText(table.exportedOn)} 导出` : '尚未导入' }}{{
          table.checks.length ? `，用于${plainText(table.checks.join('、'))}` : '' }}
      </span>
      <template v-if="table.mayChange">
        <button type="button" class="as-link" @click="edit(table)">改名或加列</button>
        <button type="button" class="as-link" @click="remove(table)">删除</button>
      </template>
      <span v-else class="hint">上级创建</span>
    </p>
  </section>
  <ImportPage :key="importing.edition" only="数据碰撞" :opens="importing.kind" :alone="!!importing.file" :brought="importing.file" />
  <OwnTableForm v-if="isFormOpen && editing" v-model:open="isFormOpen" :table="editing.table" :file="editing.file" @saved="restartImport" />
</template>

<style scoped>
header, .own p { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1) var(--gap-3); }
header .hint, b + .hint { flex: 1; }
.own p { margin: var(--gap-2) 0 0; padding-top: var(--gap-2); border-top: 1px solid var(--line); }
</style>
