<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, download, get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import ActionDialog from '@/ui/ActionDialog.vue'
import DetailPage from '@/ui/DetailPage.vue'
import FormField from '@/ui/FormField.vue'
import LoadState from '@/ui/LoadState.vue'
import { actionButtons } from '@/ui/nextActions'
import { perform, showSuccess } from '@/ui/feedback'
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
  recount: { confirm: '重新统计会用最新数据重写文字，已做的修改将丢失。确定吗？' },
  submit: { primary: true },
  approve: { primary: true },
  send: { primary: true, confirm: '发送后，辖区各级在待办的“转办”里看到，已订阅的收到提醒。确定发送吗？' },
}))
const timeLine = computed(
  () =>
    load.data.value?.steps
      .map((step, reportPath) => ({ id: String(reportPath), at: step.at, title: step.title, who: `${step.who} · ${step.post}`, reason: step.reason }))
      .reverse() ?? [],
)
const isEditing = ref(false)
const dialogAct = ref('')
const model = ref({ reason: '' })
const isDialogOpen = computed({ get: () => dialogAct.value !== '', set: on => { if (!on) dialogAct.value = '' } })

const reportPath = `/api/reports/${id}` as const
const requests: Record<string, (said: { version: number, reason: string }) => Promise<unknown>> = {
  recount: ({ version }) => call('POST', `${reportPath}/recount`, { version }),
  submit: body => call('POST', `${reportPath}/submit`, body),
  approve: body => call('POST', `${reportPath}/approve`, body),
  sendBack: body => call('POST', `${reportPath}/send-back`, body),
  send: body => call('POST', `${reportPath}/send`, body),
}
async function runAction(key: string, reason = '') {
  const { word } = acts.value.find(one => one.key === key)!
  await requests[key]!({ version: load.data.value!.version, reason })
  showSuccess(`已${word}`)
  await load.reload()
}
function onAction(key: string) {
  if (key === 'edit') isEditing.value = true
  else if (key === 'approve' || key === 'sendBack') { model.value = { reason: '' }; dialogAct.value = key }
  else void perform(() => runAction(key))
}
const save = () => runAction(dialogAct.value, model.value.reason)
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <DetailPage :title="data.head.title" :subtitle="`${data.head.number} · ${data.agency} · ${data.head.fromDay} 至 ${data.head.toDay}`"
        :state="reportStates[data.head.state]" :acts="acts" :time-line="timeLine" @act="onAction"
        :sections="[...data.sections.map((one, index) => ({ key: `s${index}`, title: one.heading })), { key: 'figures', title: '数据' }]">
        <template #acts><el-button @click="perform(() => download(`/api/reports/${id}/docx`))">下载 Word 文档</el-button></template>
        <template v-for="(one, index) in data.sections" :key="index" #[`section-s${index}`]>
          <p v-for="(line, row) in one.text.split('\n')" :key="row" class="text">{{ plainText(line) }}</p>
        </template>
        <template #section-figures>
          <ReportFigures :figures="data.figures" :counted="data.counted" :at="data.head.madeAt" />
          <p v-if="data.docxSha256" class="hint">归档文件摘要（SHA-256）<span class="code">{{ data.docxSha256 }}</span>，已记入存证日志。</p>
        </template>
      </DetailPage>
      <EditReport v-if="isEditing" :report="data" @done="isEditing = false; load.reload()" @cancel="isEditing = false" />
      <ActionDialog v-model="model" v-model:open="isDialogOpen" :title="dialogAct === 'approve' ? '审批通过' : '退回修改'"
        :verb="dialogAct === 'approve' ? '审批通过' : '退回'"
        :next="dialogAct === 'approve' ? '生成正式文件归档，摘要记入存证日志，不能再改。' : undefined" :save="save">
        <FormField v-slot="{ id: field }" field="reason" label="意见" :required="dialogAct === 'sendBack'">
          <el-input :id="field" v-model="model.reason" type="textarea" :rows="3" maxlength="500" />
        </FormField>
      </ActionDialog>
    </template>
  </LoadState>
</template>

<style scoped>
.text { font-size: 15px; line-height: 1.8; text-indent: 2em; overflow-wrap: anywhere; }
</style>
