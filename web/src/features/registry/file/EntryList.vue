<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import ListLead from '@/ui/list/ListLead.vue'
import type { Column } from '@/ui/list/columns'
import { entryTable, type EntryTable } from './entries'

/** Lists the entries of all files, for example all boilers or all expiring permits. */
const table = shallowRef<EntryTable>()
void entryTable().then(found => { table.value = found })
const session = useSession()
const list = ref<{ filter: { kind?: string } }>()
const columns = computed((): Column<RowOf<'/api/entries'>>[] => [
  { key: 'enterpriseName', label: '企业', minWidth: 210 },
  { key: 'kindName', label: '种类', sort: true, minWidth: 170 },
  { key: 'name', label: '名称或编号', sort: true, minWidth: 160 },
  { key: 'renewBy', label: '续期期限', kind: 'date', sort: true, none: '无需续期' },
  // Contents can be compared only among entries of one kind.
  { key: 'summary', label: '内容', minWidth: 320, none: '无', hidden: !list.value?.filter.kind },
  { key: 'origin', label: '来源', minWidth: 110 },
  { key: 'divisionName', label: '区划', sort: true, minWidth: 130 },
])
const states = [{ key: 'renew', word: '90 天内应续期' }, { key: 'late', word: '已过续期期限' }, { key: 'silent', word: '摄像机无应答' }]
const renewalText = ({ renew, late }: Readonly<Record<string, number>>) =>
  `${renew ? `${renew} 项证照应在 90 天内续期` : '90 天内无应续期的证照'}${late ? `，${late} 项已过续期期限` : ''}。`
</script>

<template>
  <ListPage ref="list" name="entries" path="/api/entries" topic="sources" :columns="columns" :states="states" search-for="企业、名称、编号"
    :row-path="row => `/sources/${row.enterpriseId}?part=entries`"
    :empty="{ title: '暂无证照和设施', detail: '此处汇总企业档案“档案内容”中的许可证、应急预案、治理设施等，选择种类可查看详细内容。', from: '/sources' }">
    <template #above="{ counts }">
      <ListLead v-if="counts" :says="renewalText(counts)" :urgent="Boolean(counts.late)">
        <template v-if="counts.renew || counts.late">{{ session.isFirm ? '请按期办理续期' : '请提醒企业按期续期' }}，续期后在企业档案中更新。</template>
      </ListLead>
    </template>
    <template #filters="{ filter }">
      <el-select v-model="filter.kind" clearable filterable placeholder="种类" aria-label="种类" class="kind"
        :options="table?.entries" :props="{ value: 'code', label: 'name' }" />
    </template>
  </ListPage>
</template>

<style scoped>
.kind { width: 180px !important; }
</style>
