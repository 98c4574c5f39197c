<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import MediaPlayer from '@/ui/MediaPlayer.vue'
import MomentPicker from '@/ui/MomentPicker.vue'
import StateTag from '@/ui/StateTag.vue'
import { fullText, plainText, sizeText } from '@/ui/format'
import { lengthText, type Recording } from './recording'

/** One recording with its metadata and the origin of each value. */
const props = defineProps<{ file: Recording, mayChange: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const [isPlaying, isEditOpen, isWithdrawOpen] = [ref(false), ref(false), ref(false)]
const manualValues = ref<{ startedAt?: string | null, device?: string | null, place?: string | null }>({})
const withdrawal = ref({ reason: '' })
const editableFields = computed(() => ({
  startedAt: (props.file.startFrom ?? 'typed') === 'typed', device: (props.file.deviceFrom ?? 'typed') === 'typed', place: props.file.longitude === null,
}))

function openEdit() {
  const { startedAt, device, typedPlace } = props.file
  manualValues.value = { startedAt: editableFields.value.startedAt ? startedAt : null, device: editableFields.value.device ? device : null, place: typedPlace }
  isEditOpen.value = true
}
const saveDetails = () =>
  call('POST', `/api/inspections/${props.file.inspectionId}/recordings/${props.file.id}/describe`, { version: props.file.version, ...manualValues.value })
const withdraw = () =>
  call('POST', `/api/inspections/${props.file.inspectionId}/recordings/${props.file.id}/withdraw`, { version: props.file.version, ...withdrawal.value })
</script>

<template>
  <li class="recording">
    <p class="head">
      <b>{{ plainText(file.name) }}</b>
      <StateTag v-if="file.withdrawnFor" word="已撤下" tone="paused" />
      <span class="hint">
        {{ words.RecorderKind[file.kind].word }}{{ words.RecordingForm[file.form].word }} · {{ file.codec }} · {{ sizeText(file.size) }}
        <template v-if="file.milliseconds"> · 时长 {{ lengthText(file.milliseconds) }}</template>
      </span>
      <span class="acts no-print">
        <button v-if="file.form !== 'still'" type="button" class="as-link" @click="isPlaying = !isPlaying">{{ isPlaying ? '收起' : '播放' }}</button>
        <a :href="`/api/files/${file.fileId}`" :download="file.name">下载原件</a>
        <template v-if="mayChange && !file.withdrawnFor">
          <button v-if="editableFields.startedAt || editableFields.device || editableFields.place" type="button" class="as-link" @click="openEdit">补填</button>
          <button type="button" class="as-link" @click="isWithdrawOpen = true">撤下</button>
        </template>
      </span>
    </p>
    <p v-if="file.withdrawnFor">撤下理由：{{ plainText(file.withdrawnFor) }}</p>
    <p class="facts">
      <span>
        {{ file.startedAt ? fullText(file.startedAt) : '开始时间未记载' }}
        <template v-if="file.endedAt && file.milliseconds">至 {{ fullText(file.endedAt).slice(11) }} </template>
        <StateTag v-if="file.startFrom" v-bind="words.RecordingSource[file.startFrom]" />
      </span>
      <span>{{ plainText(file.device ?? '设备未记载') }} <StateTag v-if="file.deviceFrom" v-bind="words.RecordingSource[file.deviceFrom]" /></span>
      <span v-if="typeof file.longitude === 'number'">
        {{ file.longitude.toFixed(5) }}, {{ file.latitude?.toFixed(5) }} <StateTag v-bind="words.RecordingSource.metadata" />
      </span>
      <span v-else>{{ plainText(file.typedPlace ?? '位置未记载') }} <StateTag v-if="file.typedPlace" v-bind="words.RecordingSource.typed" /></span>
    </p>
    <p class="hint" :title="file.sha256">{{ plainText(file.addedByName) }} {{ fullText(file.addedAt) }} 存储 · 摘要 {{ file.sha256.slice(0, 16) }}…</p>
    <MediaPlayer v-if="isPlaying" :id="file.fileId" :name="file.name" :sound="file.form === 'sound'" />
    <ActionDialog v-model="manualValues" v-model:open="isEditOpen" :title="`补填 ${file.name}`" verb="保存" next="只能补填文件没有记载的项目，都会标明“人工填写”。" :save="saveDetails"
      @done="emit('changed')">
      <FormField v-if="editableFields.startedAt" v-slot="{ id }" field="startedAt" label="开始时间"><MomentPicker :id="id"
        v-model="manualValues.startedAt" /></FormField>
      <FormField v-if="editableFields.device" v-slot="{ id }" field="device" label="设备型号和编号"><el-input :id="id" v-model="manualValues.device" /></FormField>
      <FormField v-if="editableFields.place" v-slot="{ id }" field="place" label="拍摄地点"><el-input :id="id" v-model="manualValues.place" /></FormField>
    </ActionDialog>
    <ActionDialog v-model="withdrawal" v-model:open="isWithdrawOpen" :title="`撤下 ${file.name}`" verb="撤下" next="原件和存证保留，不再参与比对和统计。" :save="withdraw"
      @done="emit('changed')">
      <FormField v-slot="{ id }" field="reason" label="理由" required><el-input :id="id" v-model="withdrawal.reason" type="textarea" :rows="2" /></FormField>
    </ActionDialog>
  </li>
</template>

<style scoped>
.recording { display: flex; flex-direction: column; gap: var(--gap-1); padding: var(--gap-2) 0; border-top: 1px solid var(--line); overflow-wrap: anywhere; }
.head, .facts, .acts { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-1) var(--gap-3); }
.facts > span { display: inline-flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-1); }
.acts { margin-left: auto; }
</style>
