<script setup lang="ts">
import { computed, ref } from 'vue'
import { download, get, pathOf, take } from '@/api/client'
import { usePage } from '@/frame/usePage'
import DetailPage from '@/ui/DetailPage.vue'
import { ownField } from '@/ui/formOptions'
import { historyOf } from '@/ui/history'
import LoadState from '@/ui/LoadState.vue'
import { actionButtons } from '@/ui/nextActions'
import RequestForm from '@/ui/RequestForm.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import EditReport from './EditReport.vue'
import ReportFigures from './ReportFigures.vue'
import { reportStates } from './report'

const page = usePage(() => load.data.value?.head.number)
const id = page.param('id')
const load = useLoad(() => get(`/api/reports/${id}`))
useLive('reports', () => void load.reload())

const acts = computed(() => actionButtons(load.data.value?.next, {
  recount: { confirm: '重新统计将按最新数据重写文字，已作的修改将丢失。是否继续？' },
  send: { confirm: '发送后，辖区各级在待办的“转办”中可查看，已订阅的人员将收到提醒。是否发送？' },
}))
const timeLine = computed(() => historyOf((load.data.value?.steps ?? []).map(step => ({ ...step, personName: step.who, kind: '' })).reverse()))
const isEditing = ref(false)
const dialogAct = ref<keyof typeof dialogs>()
const dialogs = {
  approve: { title: '审批通过', success: '已审批通过', next: '生成正式文件归档，校验值记入存证日志，无法再修改。', own: [ownField('reason', '意见', 'long', { required: false })] },
  sendBack: { title: '退回修改', success: '已退回修改', verb: '退回', own: [ownField('reason', '意见', 'long')] },
}

function onAction(key: string) {
  const { word } = acts.value.find(one => one.key === key)!
  if (key === 'edit') isEditing.value = true
  else if (key === 'approve' || key === 'sendBack') dialogAct.value = key
  else void perform(() => take(`/api/reports/${id}`, key, load.data.value!.version), `已${word}`).then(load.reload)
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <DetailPage :title="data.head.title" :subtitle="`${data.head.number} · ${data.agency} · ${data.head.fromDay} 至 ${data.head.toDay}`"
        :state="reportStates[data.head.state]" :progress="data.progress" :acts="acts" :time-line="timeLine" @act="onAction"
        :sections="[...data.sections.map((one, index) => ({ key: `s${index}`, title: one.heading })), { key: 'figures', title: '数据' }]">
        <template #acts><el-button @click="perform(() => download(`/api/reports/${id}/docx`))">下载 Word 文档</el-button></template>
        <template v-for="(one, index) in data.sections" :key="index" #[`section-s${index}`]>
          <p v-for="(line, row) in one.text.split('\n')" :key="row" class="text">{{ plainText(line) }}</p>
        </template>
        <template #section-figures>
          <ReportFigures :figures="data.figures" :counted="data.counted" :at="data.head.madeAt" />
          <p v-if="data.docxSha256" class="hint">归档文件校验值（SHA-256）<span class="code">{{ data.docxSha256 }}</span>，已记入存证日志。</p>
        </template>
      </DetailPage>
      <EditReport v-if="isEditing" :report="data" @done="isEditing = false; load.reload()" @cancel="isEditing = false" />
      <RequestForm v-if="dialogAct" v-bind="dialogs[dialogAct]" open :path="pathOf(`/api/reports/${id}`, dialogAct)" :extra-body="{ version: data.version }"
        @update:open="dialogAct = undefined" @done="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.text { font-size: 15px; line-height: 1.8; text-indent: 2em; overflow-wrap: anywhere; }
</style>
