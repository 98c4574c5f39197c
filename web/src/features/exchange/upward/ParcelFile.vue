<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useRoute } from 'vue-router'
import { download, fetchFile, get } from '@/api/client'
import { words } from '@/api/words'
import ImportPage from '@/features/registry/imports/ImportPage.vue'
import { useSession } from '@/frame/session'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import RowShares from './RowShares.vue'

/** One received parcel: its contents, the import of its sources, and its receipt. */
const id = String(useRoute().params.id)
const session = useSession()
const mayHandle = session.may('reportUpward')
const state = ref('')
const page = ref(1)
const contents = useLoad(() => get(`/api/parcels/${id}/rows`, { state: state.value, page: page.value }), mayHandle)
watch(state, () => { page.value = 1 })
watch([state, page], () => void contents.reload())
if (mayHandle) useLive(['imports', 'clues'], () => void contents.reload())
const tableFile = shallowRef<File>()
async function preview() {
  tableFile.value = undefined
  tableFile.value = await perform(() => fetchFile(`/api/parcels/${id}/table`))
}
const waitingCount = computed(() => contents.data.value?.rows.counts?.waiting ?? 0)
const confirm = computed(() => (waitingCount.value ? `还有 ${waitingCount.value} 条未导入。办结后无法再导入，发送方也不会自动再报。是否仍办结？` : '回执是否已交给发送方？'))
</script>

<template>
  <WorkflowPage :path="`/api/parcels/${id}`" topic="parcels" :title="one => `${one.formName} 第${one.number}号`" :subtitle="one => one.sender"
    :state="one => words.ParcelState[one.state]" :looks="{ finish: { confirm } }"
    :facts="one => [['核验', '签名、内容和序号均已核验'], ['内容', `${one.subject} ${one.count} 条`], ['对方的批次', one.batch], ['制成', shortText(one.packedAt)],
      ['接收', shortText(one.receivedAt)], ['摘要', one.sha256.slice(0, 16)]]">
    <LoadState v-if="mayHandle" :load="contents">
      <template #default="{ data }">
        <p v-if="data.ofPartner" class="ways hint">{{ waitingCount ? `正在登记，还有 ${waitingCount} 条，可先离开本页。` : '线索已列入线索核查，对方的签收和结果已记在各线索上。' }}本局的签收随下一个交换包发回。</p>
        <p v-else class="ways no-print">
          <el-button v-if="waitingCount && session.may('editSources')" type="primary" @click="preview">预览并导入</el-button>
          <el-button @click="perform(() => download(`/api/parcels/${id}/receipt`))">下载回执</el-button>
          <el-button v-if="!data.imports || waitingCount" @click="perform(() => download(`/api/parcels/${id}/table`))">
            {{ data.imports ? '下载待导入的行' : '下载表格' }}
          </el-button>
          <span v-if="!data.imports" class="hint">此类内容仅供留存和查看，不写入本系统的档案。</span>
          <span v-else-if="waitingCount" class="hint">待导入的行由管理企业档案的人员导入，导入前不写入回执。</span>
        </p>
        <ImportPage v-if="tableFile" opens="enterprises" :brought="tableFile" />
        <RowShares v-model="state" :counts="data.rows.counts" :states="words.ParcelRowState" />
        <el-table :data="data.rows.items" empty-text="暂无相应的行">
          <TableColumn v-slot="{ row }" :of="data.rows.items" label="处理情况" min-width="150">
            <StateTag v-bind="words.ParcelRowState[row.state]" /> {{ plainText(row.reason) }}
            <RouterLink v-if="row.path" :to="row.path">打开线索</RouterLink>
          </TableColumn>
          <TableColumn v-for="(heading, at) in data.headings" :key="at" v-slot="{ row }" :of="data.rows.items" :label="plainText(heading)" min-width="220">
            {{ plainText(row.cells[at] ?? '') || '未填' }}
          </TableColumn>
        </el-table>
        <el-pagination v-model:current-page="page" :total="data.rows.total" :page-size="data.rows.size" layout="prev, pager, next" hide-on-single-page />
      </template>
    </LoadState>
  </WorkflowPage>
</template>

<style scoped>
.ways { margin: var(--gap-3) 0; } .ways span { margin-left: var(--gap-2); }
</style>
