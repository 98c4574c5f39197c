<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { download, get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import RowCells from './RowCells.vue'
import RowShares from './RowShares.vue'

/** One batch for an upper platform: its rows, their missing values or reasons for rejection, and its file. */
const id = String(useRoute().params.id)
const session = useSession()
const state = ref('')
const page = ref(1)
const rows = useFollowingLoad(() => get(`/api/upward-batches/${id}/rows`, { state: state.value, page: page.value }))
watch(state, () => { page.value = 1 })
useLive('upward-batches', () => void rows.reload())
const exportFile = (format: string) => perform(() => download(`/api/upward-batches/${id}/file`, { format }))
const looks = {
  seal: { primary: true, confirm: '定稿后，该批的内容不再变动；有缺项的行留到下一批。' },
  send: { primary: true, confirm: '文件是否已提交平台？登记后，这些事项如无变更，不再列入批次。' },
  pack: { confirm: '交换包供另一网络中的本系统接收。制成后即为已上报，不能作废。' },
}
</script>

<template>
  <WorkflowPage :path="`/api/upward-batches/${id}`" topic="upward-batches" :title="one => one.number" :subtitle="one => one.formName"
    :state="one => words.UpwardBatchState[one.state]" :looks="looks"
    :facts="one => [['报表', `${one.formName} 第${one.edition}版`], ['依据', one.source], ['生成', `${one.maker} ${shortText(one.madeAt)}`],
      ['上报日期', one.sentOn], ['交换包', one.parcelNumber && `第${one.parcelNumber}号`], ['收到回执', one.answeredAt && shortText(one.answeredAt)],
      ['留待下一批', one.further ? `${one.further} 条（每批最多 5000 条、25 MB 附件）` : null]]">
    <template #default="{ thing }">
      <p v-if="thing.state === 'draft' && thing.held" class="hint ways gap-around">有缺项的 {{ thing.held }} 条不会报出。点击名称到事项中更正，或展开补填，然后重新核对。</p>
      <p v-else-if="['sealed', 'sent'].includes(thing.state) && session.may('reportUpward')" class="ways no-print gap-around">
        <el-button v-if="thing.parcelNumber" type="primary" @click="perform(() => download(`/api/upward-batches/${id}/parcel`))">下载交换包</el-button>
        <span v-if="thing.partner" class="hint">
          {{ thing.parcelNumber ? '交换包未加密，请通过政务网或由专人送交' : '点击“制成交换包”，再下载后送交' }}{{ plainText(thing.partner) }}。
        </span>
        <template v-else>
          <el-button @click="exportFile('xlsx')">下载表格（中文表头）</el-button><el-button @click="exportFile('csv')">下载文本表格（字段代码）</el-button>
          <el-button v-if="thing.state === 'sent'" @click="$router.push({ path: '/upward-receipts', query: { 报表: thing.formName } })">导入回执</el-button>
        </template>
      </p>
      <LoadState v-if="thing.state !== 'dropped'" :load="rows">
        <template #default="{ data }">
          <RowShares v-model="state" :counts="data.counts" :states="words.UpwardRowState" />
          <el-table :data="data.items" row-key="id" empty-text="暂无相应的行">
            <el-table-column v-if="session.may('mendReturns')" type="expand" label="内容" width="56">
              <template #default="{ row }"><RowCells :id="row.id" /></template>
            </el-table-column>
            <TableColumn v-slot="{ row }" :of="data.items" label="事项" min-width="200">
              <RouterLink :to="row.path">{{ plainText(row.title) }}</RouterLink> {{ plainText(row.party) }}
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.items" label="列入原因" width="110">{{ words.UpwardCause[row.cause].word }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.items" label="状态" width="90"><StateTag v-bind="words.UpwardRowState[row.state]" /></TableColumn>
            <TableColumn v-slot="{ row }" :of="data.items" label="缺项或退回原因" min-width="200">{{ plainText(row.faults.join('；')) || '无' }}</TableColumn>
          </el-table>
          <el-pagination v-model:current-page="page" :total="data.total" :page-size="data.size" layout="prev, pager, next" hide-on-single-page />
        </template>
      </LoadState>
    </template>
  </WorkflowPage>
</template>
