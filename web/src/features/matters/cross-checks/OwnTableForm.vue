<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import { perform } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import FormField from '@/ui/FormField.vue'

type Role = Schemas['CrossRole']
interface Column { heading: string, role: Role, identifies: boolean, samples: readonly string[] }

/** Names a table of the bureau and says what its columns are. A sheet proposes the columns, or further ones for a table that exists. */
const props = defineProps<{ table?: Schemas['ChangeOwnTablesRow'], file?: File }>()
const emit = defineEmits<{ saved: [kind: string, file?: File] }>()
const open = defineModel<boolean>('open', { required: true })
const listStored = (): Column[] => (props.table?.columns ?? []).map(one => ({ ...one, identifies: !!one.identifies, samples: [] }))
const model = ref({ name: props.table?.name ?? '', freshDays: props.table?.freshDays ?? 450, columns: listStored() })
const fixedCount = props.table && (props.table.exportedOn || props.table.checks.length) ? props.table.columns.length : 0
const roles = Object.entries(words.CrossRole).map(([role, { word }]) => ({ role, word }))
const keyRoles: Role[] = ['code', 'text', 'time', 'period', 'number', 'address']
const mayIdentify = (column: Column) => keyRoles.includes(column.role)
const keys = computed(() => model.value.columns.filter(one => one.identifies && mayIdentify(one)))

const sheetFile = shallowRef<File>()
const proposal = shallowRef<Schemas['ProposeTableView']>()
async function propose(file: File, where: Record<string, string> = {}) {
  const body = new FormData()
  body.append('file', file, file.name)
  for (const [name, value] of Object.entries(where)) body.append(name, value)
  const found = await perform(() => call('POST', '/api/cross-tables/propose', body))
  if (!found) {
    open.value = !!(props.table ?? proposal.value)
    return
  }
  [sheetFile.value, proposal.value] = [file, found]
  const stored = listStored().map(one => ({ ...one, samples: found.columns.find(each => each.heading === one.heading)?.samples ?? [] }))
  const further = found.columns.filter(one => stored.every(each => each.heading !== one.heading))
  model.value.name ||= found.name
  model.value.columns = [...stored, ...further.map(one => props.table ? { ...one, role: 'unread' as const, identifies: false } : { ...one })]
}
if (props.file) void propose(props.file)

const input = ref<HTMLInputElement>()
function onFilePicked() {
  const file = input.value?.files?.[0]
  if (file) void propose(file)
}

async function save() {
  const columns = model.value.columns.map(one => ({ heading: one.heading, role: one.role, identifies: one.identifies && mayIdentify(one) }))
  const request = { ...model.value, columns, version: props.table?.version ?? 0 }
  const saved = props.table ? await call('POST', `/api/cross-tables/${props.table.id}/change`, request) : await call('POST', '/api/cross-tables', request)
  emit('saved', saved.kind, sheetFile.value)
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="table ? '修改自建的表' : '新建一张表'" :verb="sheetFile ? '保存并导入' : '保存'" wide
    :waiting="!table && !proposal" :save="save">
    <div class="pair">
      <FormField v-slot="{ id }" field="name" label="表的名称" required><el-input :id="id" v-model="model.name" maxlength="20" /></FormField>
      <FormField v-slot="{ id }" field="freshDays" label="导出后有效天数" required>
        <el-input-number :id="id" v-model="model.freshDays" :min="1" :max="3650" :precision="0" :controls="false" />
      </FormField>
    </div>
    <div v-if="proposal && sheetFile" class="where hint">
      <el-select v-if="proposal.sheets.length > 1" :model-value="proposal.sheet" aria-label="工作表"
        @update:model-value="(sheet: string) => propose(sheetFile!, { sheet })">
        <el-option v-for="one in proposal.sheets" :key="one" :value="one" :label="plainText(one)" />
      </el-select>
      表头在第
      <el-input-number :model-value="proposal.head" :min="1" :max="50" :precision="0" size="small" aria-label="表头所在的行"
        @change="head => propose(sheetFile!, { sheet: proposal!.sheet, head: String(head ?? 1) })" />
      行，下面有 {{ proposal.rows }} 行。
    </div>
    <p v-else class="where hint">
      <input ref="input" type="file" accept=".xlsx,.xls,.csv,.txt" class="only-read" tabindex="-1" aria-hidden="true" @change="onFilePicked">
      <el-button @click="input?.click()">选择文件</el-button> 如需增加列，请选择包含这些列的文件。
    </p>
    <FormField field="columns" label="各列用途" :hint="fixedCount ? '已有导入数据或比对，原有列无法修改；已导入数据的新增列为空。' : undefined">
      <table>
        <thead><tr><th>列名</th><th>表中的内容</th><th>用作</th><th>区分记录</th></tr></thead>
        <tbody>
          <tr v-for="(column, at) in model.columns" :key="column.heading">
            <td>{{ plainText(column.heading) }}</td>
            <td class="hint">{{ plainText(column.samples.join('、')) || '无' }}</td>
            <td class="role">
              <el-select v-model="column.role" :disabled="at < fixedCount" size="small" :aria-label="`${column.heading}用作`"
                :options="roles" :props="{ value: 'role', label: 'word' }" />
            </td>
            <td>
              <el-checkbox v-if="mayIdentify(column)" v-model="column.identifies" :disabled="fixedCount > 0" :aria-label="`按${column.heading}区分记录`" />
            </td>
          </tr>
        </tbody>
      </table>
      <p class="hint">
        {{ keys.length ? `当事人和${plainText(keys.map(one => one.heading).join('、'))}均相同的视为同一条记录，以导出较晚的为准。`
          : '未勾选“区分记录”：完全相同的行只计一次；对方修改过的行视为另一条记录，更新前请先撤销上一次导入。' }}
      </p>
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.pair { display: grid; grid-template-columns: 2fr 1fr; gap: var(--gap-4); }
.where { display: flex; align-items: center; gap: var(--gap-2); margin: 0 0 var(--gap-3); }
.where .el-select { width: 180px; }
table { width: 100%; font-size: var(--text-table); }
th, td { height: 34px; padding: 0 var(--gap-2); border-bottom: 1px solid var(--line); text-align: left; }
th { background: var(--page); color: var(--ink-2); white-space: nowrap; }
td.hint { max-width: 230px; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.role { width: 170px; }
</style>
