<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import CodeLink from '@/ui/CodeLink.vue'
import { reasonField, type FormValues } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import { actionButtons } from '@/ui/nextActions'
import StateTag from '@/ui/StateTag.vue'
import { gatherUploads, heldBack } from '@/ui/uploads'
import { plainText } from '@/ui/format'
import PartArrival from './PartArrival.vue'
import PartChecklist from './PartChecklist.vue'
import PartFacts from './PartFacts.vue'
import PartInterviews from './PartInterviews.vue'
import PartPhotos from './PartPhotos.vue'
import PartSignatures from './PartSignatures.vue'
import { partOf, parts, recordStates, type RecordFileView } from './record'
import type { useRecord } from './useRecord'

/** The on-site record form: six parts with large touch targets, saved after each field, and usable with one hand at 390 px. */
const props = defineProps<{ record: ReturnType<typeof useRecord>, file: RecordFileView }>()
const part = ref<string>('arrival')
const visibleParts = computed(() => parts.filter(one => one.key !== 'checklist' || props.file.checklist))
const partIndex = computed(() => visibleParts.value.findIndex(one => one.key === part.value))
const partFaults = computed(() => props.record.faults.value.filter(fault => partOf(fault.field) === part.value))
const savingWords = { kept: '已保存', typing: '有改动待保存', writing: '正在保存', stopped: '未保存：他人已修改' }
const content = props.record.content
const times = props.record.times
const top = ref<HTMLElement>()
// A photo keeps uploading while another part is edited. The record cannot be sealed without that photo.
const uploads = gatherUploads()
const discardAction = computed(() => actionButtons(props.file.next).find(act => act.key === 'discard'))
const isDiscardOpen = ref(false)

async function discardRecord({ reason }: FormValues) {
  await props.record.settle()
  await call('POST', `/api/inspections/${props.file.id}/discard`, { version: props.record.version.value, reason: reason as string })
}

function goToPart(key: string) {
  part.value = key
  void props.record.settle()
  top.value?.scrollIntoView({ block: 'start' })
}
</script>

<template>
  <div ref="top" class="record">
    <header class="head">
      <div>
        <h1 class="in-row">现场检查（勘察）笔录 <StateTag v-bind="recordStates[file.state]!" /></h1>
        <p class="hint">{{ file.number }} · {{ plainText(file.target) }} · <RouterLink :to="`/tasks/${file.taskId}`">{{ file.taskNumber }}</RouterLink></p>
      </div>
      <div class="side">
        <span class="saving" :class="record.saving.value" role="status">{{ savingWords[record.saving.value] }}</span>
        <el-button v-if="discardAction" size="small" @click="isDiscardOpen = true">{{ discardAction.word }}</el-button>
      </div>
    </header>
    <RequestForm v-model:open="isDiscardOpen" :path="`/api/inspections/${file.id}/discard`" :title="`作废笔录 ${file.number}`" verb="作废"
      next="笔录留存备查，任务等待重新到场。" :own="reasonField('理由', '例如：到达的不是检查地点')" :send="discardRecord" @done="record.again(true)" />
    <div v-if="record.problem.value" class="box-refused fault gap-below" role="alert">
      <p>
        <b>{{ record.problem.value.title }}</b> <template v-for="(list, field) in record.problem.value.errors" :key="field">{{ list.join('；') }}</template>
        <CodeLink :code="record.problem.value.code" />
      </p>
      <el-button v-if="record.problem.value.changedByOther" size="small" @click="record.again(true)">读取最新内容（放弃我未保存的改动）</el-button>
      <el-button v-else size="small" @click="record.settle()">重新保存</el-button>
    </div>
    <nav class="parts" aria-label="笔录各部分">
      <button v-for="one in visibleParts" :key="one.key" type="button" :aria-current="one.key === part ? 'step' : undefined" @click="goToPart(one.key)">
        {{ one.title }}<span v-if="record.faultsBy.value[one.key]" class="left" :title="`还有 ${record.faultsBy.value[one.key]} 处`">
          {{ record.faultsBy.value[one.key] }}
        </span>
        <span v-else class="ready" aria-label="已齐">✓</span>
      </button>
    </nav>
    <section v-if="content" class="card part">
      <KeepAlive include="PartPhotos">
        <PartArrival v-if="part === 'arrival'" v-model="content" v-model:started-at="times.startedAt" :file="file" />
        <PartChecklist v-else-if="part === 'checklist'" v-model="content" :file="file" @photo="part = 'photos'" />
        <PartFacts v-else-if="part === 'facts'" v-model="content" :file="file" />
        <PartPhotos v-else-if="part === 'photos'" v-model="content" :file="file" :change="record.change" />
        <PartInterviews v-else-if="part === 'interviews'" v-model="content" :file="file" />
        <PartSignatures v-else v-model:ended-at="times.endedAt" :file="file" :record="record" :held="heldBack(uploads)" @go="goToPart" />
      </KeepAlive>
      <ul v-if="partFaults.length && part !== 'signatures'" class="lacking"><li v-for="fault in partFaults" :key="fault.message">{{ fault.message }}</li></ul>
    </section>
    <footer class="foot no-print">
      <el-button size="large" :disabled="partIndex <= 0" @click="goToPart(visibleParts[partIndex - 1]!.key)">上一步</el-button>
      <span class="hint">{{ partIndex + 1 }} / {{ visibleParts.length }}</span>
      <el-button size="large" type="primary" :disabled="partIndex >= visibleParts.length - 1"
        @click="goToPart(visibleParts[partIndex + 1]!.key)">下一步</el-button>
    </footer>
  </div>
</template>

<style scoped>
.record { max-width: 860px; margin: 0 auto; width: 100%; min-width: 0; scroll-margin-top: var(--gap-4); }
.head { display: flex; align-items: flex-start; justify-content: space-between; gap: var(--gap-3); margin-bottom: var(--gap-3); }
.side { display: flex; flex-wrap: wrap; justify-content: flex-end; align-items: center; gap: var(--gap-2); }
.saving { white-space: nowrap; font-size: 13px; color: var(--ink-2); }
.saving.kept { color: var(--in-time-text); } .saving.stopped { color: var(--overdue-text); }
.parts {
  position: sticky; top: 0; z-index: 15; display: flex; gap: 4px; margin-bottom: var(--gap-3);
  padding: var(--gap-2) 0; overflow-x: auto; background: var(--page);
}
.parts button {
  flex: none; min-height: 44px; padding: 0 14px; border: 1px solid var(--line); border-radius: 22px;
  background: var(--surface); cursor: pointer; color: var(--ink-2); font-size: 15px;
}
.parts button[aria-current] { border-color: var(--accent); background: var(--accent-soft); color: var(--accent); font-weight: 600; }
.left { margin-left: 6px; padding: 0 6px; border-radius: 9px; background: var(--overdue); color: #fff; font-size: 12px; }
.ready { margin-left: 6px; color: var(--in-time-text); }
.part { display: flex; flex-direction: column; gap: var(--gap-4); font-size: 16px; }
.part :deep(.el-input__inner), .part :deep(.el-textarea__inner) { font-size: 16px; }
.part :deep(.el-input__wrapper), .part :deep(.el-select__wrapper) { min-height: 44px; }
.lacking {
  margin: 0; padding: var(--gap-3) var(--gap-3) var(--gap-3) 2em; border-radius: var(--radius);
  background: #fdf6e3; color: var(--near-text); font-size: 14px;
}
.foot {
  position: sticky; bottom: 0; z-index: 15; display: flex; align-items: center;
  justify-content: space-between; margin-top: var(--gap-3); padding: var(--gap-3) 0; background: var(--page);
}
.foot .el-button { min-width: 112px; min-height: 48px; }
@media (max-width: 480px) { .part { padding: var(--gap-3); } }
</style>
