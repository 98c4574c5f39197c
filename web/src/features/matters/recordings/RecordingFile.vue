<script setup lang="ts">
import { computed, ref } from 'vue'
import { words } from '@/api/words'
import MediaPlayer from '@/ui/MediaPlayer.vue'
import RequestForm from '@/ui/RequestForm.vue'
import StateTag from '@/ui/StateTag.vue'
import { fullText, plainText, sizeText } from '@/ui/format'
import { lengthText, type Recording } from './recording'

/** One recording with its metadata and the origin of each value. */
const props = defineProps<{ file: Recording, mayChange: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const [isPlaying, isEditOpen, isWithdrawOpen] = [ref(false), ref(false), ref(false)]
const path = computed(() => `/api/inspections/${props.file.inspectionId}/recordings/${props.file.id}`)
// Only what the file does not record can be typed.
const typedFields = computed(() => ({
  startedAt: (props.file.startFrom ?? 'typed') === 'typed' ? {} : null,
  device: (props.file.deviceFrom ?? 'typed') === 'typed' ? {} : null,
  place: props.file.longitude === null ? {} : null,
}))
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
      <span class="acts no-print at-end">
        <button v-if="file.form !== 'still'" type="button" class="as-link" @click="isPlaying = !isPlaying">{{ isPlaying ? '收起' : '播放' }}</button>
        <a :href="`/api/files/${file.fileId}`" :download="file.name">下载原件</a>
        <template v-if="mayChange && !file.withdrawnFor">
          <button v-if="Object.values(typedFields).some(Boolean)" type="button" class="as-link" @click="isEditOpen = true">补填</button>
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
    <p class="hint" :title="file.sha256">{{ plainText(file.addedByName) }} {{ fullText(file.addedAt) }} 存储 · 校验值 {{ file.sha256.slice(0, 16) }}…</p>
    <MediaPlayer v-if="isPlaying" :id="file.fileId" :name="file.name" :sound="file.form === 'sound'" />
    <RequestForm v-model:open="isEditOpen" :path="`${path}/describe`" :title="`补填 ${file.name}`" verb="保存" next="仅可补填文件未记载的项目，均标注“人工填写”。"
      :initial="{ startedAt: file.startedAt, device: file.device, place: file.typedPlace }" :overrides="typedFields" :extra-body="{ version: file.version }"
      @done="emit('changed')" />
    <RequestForm v-model:open="isWithdrawOpen" :path="`${path}/withdraw`" :title="`撤下 ${file.name}`" verb="撤下" next="原件和存证保留，不再参与比对和统计。"
      :extra-body="{ version: file.version }" @done="emit('changed')" />
  </li>
</template>

<style scoped>
.recording { display: flex; flex-direction: column; gap: var(--gap-1); padding: var(--gap-2) 0; border-top: 1px solid var(--line); overflow-wrap: anywhere; }
.head, .facts, .acts { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-1) var(--gap-3); }
.facts > span { display: inline-flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-1); }
</style>
