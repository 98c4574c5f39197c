<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { words } from '@/api/words'
import { plainText, sizeText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import type { Recording } from './recording'
import { giveUp, send, sendings, unfinished, type Sending } from './sending'

/** Lets the user choose a recorder's files and shows the progress of each upload. */
const props = defineProps<{ record: string }>()
const emit = defineEmits<{ added: [] }>()
const kind = ref<Recording['kind']>('bodyCamera')
const recordUploads = computed(() => sendings.filter(one => one.record === props.record))
const pendingUploads = computed(() => recordUploads.value.filter(one => one.step !== 'added'))
const unfinishedNames = ref(unfinished(props.record).filter(name => !recordUploads.value.some(one => one.file.name === name)))
watch(() => recordUploads.value.length - pendingUploads.value.length, () => emit('added'))

const stepWords: Record<Sending['step'], string> = {
  waiting: '排队中', reading: '计算校验值', sending: '上传中', offline: '无法连接，恢复后自动续传', opening: '服务器正在核对并打开文件', added: '已附入', failed: '未附入',
}

function uploadFiles(event: Event) {
  const input = event.target as HTMLInputElement
  for (const file of Array.from(input.files ?? [])) {
    for (const failedUpload of pendingUploads.value.filter(one => one.step === 'failed' && one.file.name === file.name)) giveUp(failedUpload)
    unfinishedNames.value = unfinishedNames.value.filter(name => name !== file.name)
    void send(props.record, file, kind.value)
  }
  input.value = ''
}
</script>

<template>
  <div class="choose no-print">
    <el-radio-group v-model="kind" aria-label="文件来源" :options="optionsOf(words.RecorderKind)" />
    <label class="pick"><input type="file" multiple class="only-read" @change="uploadFiles">上传音像文件</label>
    <slot />
    <span class="hint">可多选，单个最大 4 GB；请保留设备生成的文件名。</span>
  </div>
  <p v-if="unfinishedNames.length" class="left caution" role="status">上次上传未完成：{{ plainText(unfinishedNames.join('、')) }}。重新选择该文件即可续传。</p>
  <div v-for="(one, at) in pendingUploads" :key="at" class="going">
    <span class="name">{{ plainText(one.file.name) }}（{{ sizeText(one.file.size) }}）</span>
    <span v-if="one.fault" class="fault" role="alert">{{ one.fault }}</span>
    <template v-else>
      <progress :value="one.done" :aria-label="`${one.file.name} 的进度`" /><span>{{ stepWords[one.step] }} {{ Math.floor(one.done * 100) }}%</span>
    </template>
    <button v-if="one.step !== 'opening'" type="button" class="as-link" @click="giveUp(one)">{{ one.fault ? '知道了' : '取消上传' }}</button>
  </div>
</template>

<style scoped>
.choose, .going { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2) var(--gap-3); }
.pick { position: relative; padding: 5px 14px; border: 1px solid var(--accent); border-radius: var(--radius); color: var(--accent); cursor: pointer; }
.pick:focus-within { outline: 2px solid var(--accent); outline-offset: 2px; }
.name, .left { overflow-wrap: anywhere; }
progress { accent-color: var(--accent); }
</style>
