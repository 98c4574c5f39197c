<script setup lang="ts">
import { onBeforeUnmount, ref, watch } from 'vue'
import { isoText, minuteText } from '@/ui/format'
import { addPart, finishFile, newFile, partSize, withFileRescue } from '../notebook/files'
import type { Notebook } from '../notebook/notebook'
import Icon from '../ui/Icon.vue'
import { complain, Hindrance, say, useBusy } from '../ui/feedback'
import { disconnected } from '../vault/connection'
import { makeRoom } from '../vault/room'

/** Records sound. The recording is stored every few seconds, so a phone that dies loses only the last few seconds. */
const props = defineProps<{ book: Notebook }>()
const emit = defineEmits<{ stored: [fileId: string] }>()
const recordingId = defineModel<string>()
const seconds = ref(0)
const { busy, run } = useBusy()
let recorder: MediaRecorder | undefined

async function record() {
  await makeRoom(partSize)
  const stream = await navigator.mediaDevices.getUserMedia({ audio: true })
    .catch(() => { throw new Hindrance('麦克风无法打开。请在手机设置中允许本应用录音。') })
  const [mimeType, ending] = MediaRecorder.isTypeSupported('audio/webm') ? ['audio/webm', 'webm'] : ['audio/mp4', 'm4a']
  const { book } = props
  const name = `录音-${minuteText(Date.now()).replace(/\D/g, '')}.${ending}`
  const row = await newFile(book, { medium: 'sound', name, itemId: null, madeAt: isoText() })
  const ownRecorder = recorder = new MediaRecorder(stream, { mimeType })
  const timer = setInterval(() => seconds.value++, 1000)
  let writeQueue = Promise.resolve()
  const pieces: Blob[] = []
  ownRecorder.ondataavailable = ({ data }) => {
    for (let at = 0; at < data.size; at += partSize) {
      const piece = data.slice(at, at + partSize)
      pieces.push(piece)
      writeQueue = writeQueue.then(async () => addPart(book, row, new Uint8Array(await piece.arrayBuffer())))
    }
    writeQueue.catch(() => { if (ownRecorder.state === 'recording') ownRecorder.stop() })
  }
  const ended = new Promise<Blob[]>(end => { ownRecorder.onstop = () => end(pieces) })
  ownRecorder.start(3000)
  ;[recordingId.value, seconds.value] = [row.id, 0]
  withFileRescue(book, row, ended, async () => {
    await ended
    clearInterval(timer)
    stream.getTracks().forEach(track => track.stop())
    await writeQueue
    if (row.parts === 0) throw new Hindrance('未录到声音，请重新录制。')
    await finishFile(book, row, true)
    say('已存入手机')
    emit('stored', row.id)
  }).catch(complain).finally(() => { recordingId.value = undefined })
}

const stop = () => { if (recorder?.state === 'recording') recorder.stop() }
onBeforeUnmount(stop)
watch(disconnected, stop)
</script>

<template>
  <button v-if="recordingId" type="button" class="button bad"
    @click="stop">停 {{ Math.floor(seconds / 60) }}:{{ String(seconds % 60).padStart(2, '0') }}</button>
  <button v-else type="button" class="button" :disabled="busy" @click="run(record)"><Icon name="sound" />录音</button>
</template>

<style scoped>
.bad { border-color: var(--bad); color: var(--bad); }
</style>
