<script setup lang="ts">
import jsQR from 'jsqr'
import { onBeforeUnmount, onMounted, ref } from 'vue'
import { say } from '../ui/feedback'

/** The app's only scanner. It reads a code from the camera or from a picture, and needs no network. */
const emit = defineEmits<{ read: [text: string] }>()
const video = ref<HTMLVideoElement>()
const noCamera = ref(false)
const canvas = document.createElement('canvas')
let stream: MediaStream | undefined
let timer: ReturnType<typeof setInterval> | undefined
let [lastText, isUnmounted] = ['', false]

function decode(picture: CanvasImageSource, width: number, height: number, maxSide: number) {
  const scale = Math.min(1, maxSide / Math.max(width, height))
  Object.assign(canvas, { width: Math.round(width * scale), height: Math.round(height * scale) })
  const context = canvas.getContext('2d', { willReadFrequently: true })!
  context.drawImage(picture, 0, 0, canvas.width, canvas.height)
  return jsQR(context.getImageData(0, 0, canvas.width, canvas.height).data, canvas.width, canvas.height, { inversionAttempts: 'dontInvert' })?.data
}

function scanFrame() {
  const text = video.value?.videoWidth ? decode(video.value, video.value.videoWidth, video.value.videoHeight, 800) : undefined
  if (!text || text === lastText) return
  navigator.vibrate?.(60)
  emit('read', lastText = text)
}

async function scanPicture(event: Event) {
  const input = event.target as HTMLInputElement
  const picture = input.files?.[0] && await createImageBitmap(input.files[0]).catch(() => undefined)
  input.value = ''
  const text = picture && (decode(picture, picture.width, picture.height, 800) ?? decode(picture, picture.width, picture.height, 1800))
  if (text) emit('read', text)
  else say('图中未识别到二维码。请靠近拍摄，使二维码占满画面。', true)
}

const stopCamera = () => stream?.getTracks().forEach(track => track.stop())

onMounted(async () => {
  stream = await navigator.mediaDevices?.getUserMedia({ video: { facingMode: 'environment', width: { ideal: 1280 } } }).catch(() => undefined)
  noCamera.value = !stream
  if (isUnmounted) stopCamera()
  if (!stream || isUnmounted) return
  video.value!.srcObject = stream
  timer = setInterval(scanFrame, 250)
})
onBeforeUnmount(() => { isUnmounted = true; clearInterval(timer); stopCamera() })
</script>

<template>
  <p v-if="noCamera" class="note">相机无法打开。请在手机设置中允许本应用使用相机，或拍照识别。</p>
  <video v-else ref="video" autoplay muted playsinline aria-label="取景框" />
  <label class="button">从照片识别<input type="file" accept="image/*" hidden @change="scanPicture"></label>
</template>

<style scoped>
video { width: 100%; height: 340px; border-radius: 10px; background: #000; object-fit: cover; }
</style>
