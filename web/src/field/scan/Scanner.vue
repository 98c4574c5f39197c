<script setup lang="ts">
import jsQR from 'jsqr'
import { onBeforeUnmount, onMounted, ref } from 'vue'
import { say } from '../ui/feedback'

/** The one scanner: the camera, or a picture of a code. It needs no network. */
const emit = defineEmits<{ read: [text: string] }>()
const video = ref<HTMLVideoElement>()
const blind = ref(false)
const canvas = document.createElement('canvas')
let stream: MediaStream | undefined
let timer: ReturnType<typeof setInterval> | undefined
let [last, gone] = ['', false]

function decode(picture: CanvasImageSource, width: number, height: number, widest: number) {
  const scale = Math.min(1, widest / Math.max(width, height))
  Object.assign(canvas, { width: Math.round(width * scale), height: Math.round(height * scale) })
  const pen = canvas.getContext('2d', { willReadFrequently: true })!
  pen.drawImage(picture, 0, 0, canvas.width, canvas.height)
  return jsQR(pen.getImageData(0, 0, canvas.width, canvas.height).data, canvas.width, canvas.height, { inversionAttempts: 'dontInvert' })?.data
}

function look() {
  const text = video.value?.videoWidth ? decode(video.value, video.value.videoWidth, video.value.videoHeight, 800) : undefined
  if (!text || text === last) return
  navigator.vibrate?.(60)
  emit('read', last = text)
}

async function fromPicture(event: Event) {
  const input = event.target as HTMLInputElement
  const picture = input.files?.[0] && await createImageBitmap(input.files[0]).catch(() => undefined)
  input.value = ''
  const text = picture && (decode(picture, picture.width, picture.height, 800) ?? decode(picture, picture.width, picture.height, 1800))
  if (text) emit('read', text)
  else say('这张图里没有认出二维码。请靠近一些，让码占满画面再拍。', true)
}

const stop = () => stream?.getTracks().forEach(track => track.stop())

onMounted(async () => {
  stream = await navigator.mediaDevices?.getUserMedia({ video: { facingMode: 'environment', width: { ideal: 1280 } } }).catch(() => undefined)
  blind.value = !stream
  if (gone) stop()
  if (!stream || gone) return
  video.value!.srcObject = stream
  timer = setInterval(look, 250)
})
onBeforeUnmount(() => { gone = true; clearInterval(timer); stop() })
</script>

<template>
  <p v-if="blind" class="note">相机打不开。请在手机设置里允许本应用使用相机，或者拍一张照片来识别。</p>
  <video v-else ref="video" autoplay muted playsinline aria-label="取景框" />
  <label class="button">从照片识别<input type="file" accept="image/*" hidden @change="fromPicture"></label>
</template>

<style scoped>
video { width: 100%; height: 340px; border-radius: 10px; background: #000; object-fit: cover; }
</style>
