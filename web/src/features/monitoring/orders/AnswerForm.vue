<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { call, get, getAll } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { StoredFile } from '@/api/served'
import { usePage } from '@/frame/usePage'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import FileUpload from '@/ui/FileUpload.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { minuteText, plainText } from '@/ui/format'
import { isWaiting } from './order'

/** The enterprise's answer: cause, what happened, what was done, marked stretches of time, attachments. */
interface MarkDraft { kind: string, range: [string, string] | null, note: string }
const router = useRouter()
const page = usePage(() => (load.data.value ? `反馈 ${load.data.value.number}` : undefined))
const id = page.param('id')
const load = useLoad(() => get(`/api/orders/${id}`))
const words = useLoad(() => get('/api/orders/words'))
const model = ref({ cause: '', text: '', measures: '', marks: [] as MarkDraft[], files: [] as StoredFile[], also: [] as string[] })
/** Other orders on this outlet that await an answer. One explanation often covers them all. */
const otherOrders = useLoad(async () => {
  const order = await get(`/api/orders/${id}`)
  const orders = await getAll('/api/orders', { q: order.enterpriseName, state: 'waiting' })
  return orders.filter(one => one.id !== id && isWaiting(one.state) && one.outletName === order.outletName)
})

/** The order version to submit with. A receipt or a reminder that arrived while the user was writing does not affect the answer; additional hours or another
 * answer do. */
async function versionToAnswer() {
  const [shown, now] = [load.data.value!, await get(`/api/orders/${id}`)]
  const isUnchanged = now.fromAt === shown.fromAt && now.toAt === shown.toAt && now.answers.length === shown.answers.length
  return (isUnchanged ? now : shown).version
}

function check(now: typeof model.value) {
  return {
    cause: now.cause ? undefined : ['请选择原因'],
    text: now.text.trim() ? undefined : ['请填写发生的情况及起止时间'],
    measures: now.measures.trim() ? undefined : ['请填写已采取或将采取的措施'],
    marks: now.marks.some(mark => !mark.kind || !mark.range) ? ['每项标记均须选择种类和起止时间，不需要的标记请移除'] : undefined,
  }
}

// The picker shows and accepts Beijing time, whatever the computer's time zone.
const clockOf = (instant: string) => `${minuteText(instant).replace(' ', 'T')}:00`
const instantOf = (clock: string) => `${clock}+08:00`

function addMark() {
  const order = load.data.value!
  model.value.marks.push({ kind: '', range: [clockOf(order.fromAt), clockOf(order.toAt)], note: '' })
}

/** Whether this order has its answer, while one of the others may have failed. */
const isAnswered = ref(false)

async function save() {
  const { files, marks, also, ...rest } = model.value
  const fileIds = files.map(file => file.id)
  if (!isAnswered.value) await call('POST', `/api/orders/${id}/answer`, {
    version: await versionToAnswer(), ...rest, fileIds,
    marks: marks.map(mark => ({ kind: mark.kind, from: instantOf(mark.range![0]), to: instantOf(mark.range![1]), note: mark.note })),
  }).catch(async thrown => {
    // Reloads to show the user what changed. Submitting again then succeeds.
    if (asProblem(thrown).status === 409) await load.reload()
    throw thrown
  })
  isAnswered.value = true
  // The marks apply only to this order's hours; the other orders get the cause, texts and files.
  for (const other of also) {
    const { version, state } = await get(`/api/orders/${other}`)
    if (isWaiting(state)) await call('POST', `/api/orders/${other}/answer`, { version, ...rest, fileIds, marks: [] })
  }
  showSuccess(also.length ? `已提交 ${also.length + 1} 张督办单的反馈，等待核查` : '已提交反馈，等待核查')
  await router.push(`/orders/${id}`)
  await page.close()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="answer-form">
        <section class="card in-column-close">
          <h2>{{ data.title }} <span class="hint">{{ data.number }}</span></h2>
          <p>{{ plainText(data.summary) }}</p>
          <p>反馈期限：<DeadlineTag :due="data.dueAt" /></p>
        </section>
        <section class="card">
          <FormPage v-model="model" :name="`order-answer-beijing-${id}`" title="反馈督办" verb="提交反馈" next="提交后由生态环境部门核查：采纳、退回或核实为超标。" :check="check" :save="save"
            @cancel="router.push(`/orders/${id}`)">
            <p v-if="isAnswered && model.also.length" role="status">本单的反馈已提交。再次提交时，仅发送给“同时反馈”中仍在等待反馈的督办单。</p>
            <FormField v-slot="{ id: control }" field="cause" label="原因" required>
              <el-select :id="control" v-model="model.cause" placeholder="请选择"
                :options="words.data.value?.causes ?? []" :props="{ value: 'code', label: 'name' }" />
            </FormField>
            <FormField v-slot="{ id: control }" field="text" label="情况说明" required hint="发生的情况、起止时间及受影响的设施。">
              <el-input :id="control" v-model="model.text" type="textarea" :rows="5" maxlength="4000" show-word-limit />
            </FormField>
            <FormField v-slot="{ id: control }" field="measures" label="措施" required>
              <el-input :id="control" v-model="model.measures" type="textarea" :rows="3" maxlength="4000" />
            </FormField>
            <FormField field="marks" label="时段标记" hint="设备维护、校准、故障、停运等须标明起止时间；核查采纳后，相应时段重新判定。如无可不填。">
              <div v-for="(mark, at) in model.marks" :key="at" class="mark">
                <el-select v-model="mark.kind" placeholder="种类" :aria-label="`第${at + 1}项标记的种类`"
                  :options="words.data.value?.marks ?? []" :props="{ value: 'code', label: 'name' }" />
                <el-date-picker v-model="mark.range" type="datetimerange" format="YYYY-MM-DD HH:mm" value-format="YYYY-MM-DDTHH:mm:ss" range-separator="至"
                  start-placeholder="开始" end-placeholder="结束" />
                <el-input v-model="mark.note" placeholder="说明" :aria-label="`第${at + 1}项标记的说明`" />
                <el-button link type="primary" @click="model.marks.splice(at, 1)">移除</el-button>
              </div>
              <div><el-button @click="addMark">添加标记</el-button></div>
            </FormField>
            <FormField v-slot="{ id: control }" field="fileIds" label="附件" hint="运行记录、校准记录、维修单、照片等证明材料。">
              <FileUpload :id="control" v-model="model.files" />
            </FormField>
            <FormField v-if="otherOrders.data.value?.length" field="also" label="同时反馈" hint="同一排放口另有以下督办单等待反馈；原因相同时可一并提交，时段标记仅用于本单。">
              <el-checkbox-group v-model="model.also" aria-label="同时反馈的督办单">
                <div v-for="one in otherOrders.data.value" :key="one.id"><el-checkbox :value="one.id">{{ one.title }}　{{ one.number }}</el-checkbox></div>
              </el-checkbox-group>
            </FormField>
          </FormPage>
        </section>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.answer-form { display: flex; flex-direction: column; gap: var(--gap-4); max-width: 860px; }
.mark { display: grid; grid-template-columns: 220px minmax(0, 1fr) auto; gap: var(--gap-2); align-items: center; margin-bottom: var(--gap-3); }
.mark :deep(.el-date-editor) { width: 100%; }
.mark .el-input { grid-column: 1 / 3; grid-row: 2; }
@media (max-width: 900px) { .mark { grid-template-columns: minmax(0, 1fr); } }
</style>
