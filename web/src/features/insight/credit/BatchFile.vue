<script setup lang="ts">
import { useRoute } from 'vue-router'
import { download, get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { factText, plainText, today } from '@/ui/format'

/** One batch for a credit platform: its decisions, what they lack, and its file. */
const id = String(useRoute().params.id)
const session = useSession()
const entries = useLoad(() => get(`/api/credit-batches/${id}/entries`))
useLive('credit-batches', () => void entries.reload())
const exportFile = (format: string) => perform(() => download(`/api/credit-batches/${id}/file`, { format }))
</script>

<template>
  <WorkflowPage :path="`/api/credit-batches/${id}`" topic="credit-batches" :title="one => `${one.formatName}：${words.CreditPurpose[one.purpose].word}`"
    :state="one => words.CreditBatchState[one.state]" :due="one => one.dueOn" :initial="() => ({ sentOn: today() })"
    :looks="{ seal: { primary: true, confirm: '定稿后，该批的内容不再变动。' }, send: { primary: true } }"
    :facts="one => [['报送机关', one.agency], ['件数', one.count], ['报送日期', one.sentOn], ['平台回执', one.receipt]]">
    <template #default="{ thing }">
      <p v-if="thing.state === 'collecting'" class="hint ways gap-around">新公开的决定自动列入本批。定稿后下载文件，上传到平台，再登记报送。</p>
      <p v-else-if="thing.state !== 'emptied' && session.may('publish')" class="ways no-print gap-around">
        <el-button @click="exportFile('xlsx')">下载 Excel（中文表头）</el-button><el-button @click="exportFile('csv')">下载纯文本表格（字段代码）</el-button>
        <RouterLink v-if="thing.state === 'sent'" to="/upward-receipts" class="receipt">如有退回，请导入平台回执</RouterLink>
      </p>
      <LoadState :load="entries">
        <template #default="{ data }">
          <table v-if="data.length" class="ruled gap-below">
            <thead><tr><th scope="col">决定</th><th scope="col">内容</th><th scope="col">报送期限</th><th scope="col">缺少的必填项</th></tr></thead>
            <tbody>
              <tr v-for="line in data" :key="line.publicationId">
                <td><RouterLink :to="`/publication/${line.publicationId}`">{{ line.number }}</RouterLink><br>{{ plainText(line.party) }}</td>
                <td>{{ plainText(line.remark ?? line.result) }}</td>
                <td class="day unbroken">{{ factText(line.dueOn ?? '未定') }}</td>
                <td :class="{ gap: line.gaps.length }">{{ line.gaps.join('、') || '齐全' }}</td>
              </tr>
            </tbody>
          </table>
          <p v-if="thing.state === 'collecting' && data.some(line => line.gaps.length)" class="hint">缺项的行可能被平台退回。机关的代码请在定稿前到机构信息中补填。</p>
        </template>
      </LoadState>
    </template>
  </WorkflowPage>
</template>

<style scoped>
.gap { color: var(--near); } .receipt { margin-left: var(--gap-3); }
</style>
