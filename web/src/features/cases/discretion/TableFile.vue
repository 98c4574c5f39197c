<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useRoute } from 'vue-router'
import { call, download, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import TableSheet from './TableSheet.vue'

/** A table or a leniency item that a bureau imported. For a draft, this is the preview that a second person compares with the original text. */
const id = String(useRoute().params.id)
const page = ref<{ reload: () => Promise<void> }>()
const sheet = useLoad(() => get(`/api/discretion-tables/${id}/sheet`))
const downloadWorkbook = () => perform(() => download(`/api/discretion-tables/${id}/workbook`), '已下载')

const isAmendOpen = ref(false)
const model = ref<{ version: number, firstDay: string, lastDay?: string | null, tiers: string[] }>({ version: 0, firstDay: '', tiers: [] })
const tierOptions = shallowRef<Schemas['ShowTablesTier'][]>([])
const searchText = ref('')
let hadTiers = false
async function searchTiers() {
  const found = await perform(() => get(`/api/discretion-tables/${id}/tiers`, { q: searchText.value })) ?? []
  const ticked = tierOptions.value.filter(one => model.value.tiers.includes(one.key))
  tierOptions.value = [...ticked, ...found.filter(one => !ticked.some(kept => kept.key === one.key))]
}
async function openAmend(table: Schemas['ShowTablesRow']) {
  [searchText.value, tierOptions.value] = ['', []]
  await searchTiers()
  const tiers = tierOptions.value.filter(one => one.chosen).map(one => one.key)
  hadTiers = tiers.length > 0
  model.value = { version: table.version, firstDay: table.firstDay, lastDay: table.lastDay, tiers }
  isAmendOpen.value = true
}
const send = () =>
  call('POST', `/api/discretion-tables/${id}/amend`, { ...model.value, tiers: hadTiers || model.value.tiers.length ? model.value.tiers : null })
const reloadAll = () => Promise.all([page.value?.reload(), sheet.reload()])
</script>

<template>
  <WorkflowPage ref="page" :path="`/api/discretion-tables/${id}`" topic="discretion-tables" :title="table => table.title"
    :state="table => words.OwnTableState[table.state]" :own-forms="['amend']"
    :facts="table => [['发布机关', table.issuer], ['文号', table.document], ['施行日期', table.firstDay], ['有效期至', table.lastDay],
                      ['引用条款', table.cited], ['适用区域', table.area], ['导入人', table.importedByName]]"
    @act="(_, file) => openAmend(file.thing)">
    <template #default="{ thing }">
      <LoadState :load="sheet"><template #default="{ data }"><TableSheet :sheet="data" class="below" /></template></LoadState>
      <p v-if="!thing.cited && !thing.isItem" class="below"><el-button @click="downloadWorkbook">下载表格</el-button></p>
    </template>
  </WorkflowPage>
  <ActionDialog v-model="model" v-model:open="isAmendOpen" title="更正适用范围" verb="更正" wide next="更正后须由另一人确认方可适用。" :save="send" @done="reloadAll">
    <FormField v-slot="{ id: field }" field="firstDay" label="施行日期" required>
      <el-date-picker :id="field" v-model="model.firstDay" value-format="YYYY-MM-DD" :clearable="false" />
    </FormField>
    <FormField v-slot="{ id: field }" field="lastDay" label="有效期至">
      <el-date-picker :id="field" v-model="model.lastDay" value-format="YYYY-MM-DD" />
    </FormField>
    <FormField v-slot="{ id: field }" field="tiers" label="案由和档次" hint="仅用于勾选的法律依据。仅列出法定幅度与表中数额相符的档次。">
      <el-input :id="field" v-model="searchText" placeholder="查找其他案由：名称、编号或条款" @keydown.enter.prevent="searchTiers">
        <template #append><el-button @click="searchTiers">查找</el-button></template>
      </el-input>
      <el-checkbox-group v-model="model.tiers" class="tiers">
        <el-checkbox v-for="one in tierOptions" :key="one.key" :value="one.key">{{ plainText(one.said) }}</el-checkbox>
      </el-checkbox-group>
      <p v-if="!tierOptions.length" class="hint">暂无相符的档次。地方性法规的条款请先在<RouterLink to="/causes">案由库</RouterLink>补充。</p>
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.below { margin-top: var(--gap-3); }
.tiers { display: flex; flex-direction: column; max-height: 40vh; overflow: auto; }
.tiers :deep(.el-checkbox) { height: auto; margin: 0; padding: 6px 0; white-space: normal; } .tiers :deep(.el-checkbox__label) { line-height: 1.4; }
</style>
