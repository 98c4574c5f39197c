<script setup lang="ts">
import { computed, onBeforeUnmount, onMounted, ref } from 'vue'
import { asProblem } from '@/api/problem'
import type { StoredFile } from '@/api/served'
import { upload } from '@/api/upload'
import { reportUploads } from './uploads'

/** A signature by finger, pen or mouse, stored as a PNG; the strokes are drawn thicker for slow movements, like ink. */
/** One press stores the picture and hands it to `send`. If that fails the strokes stay, to be confirmed again. */
const props = withDefaults(defineProps<{ name?: string, height?: number, send?: (picture: StoredFile) => Promise<unknown> }>(), {
  name: '签名', height: 160, send: undefined,
})

const pad = ref<HTMLCanvasElement>()
const isEmpty = ref(true)
const width = ref(0)
const busy = ref(false)
const fault = ref('')
reportUploads(computed(() => ({ going: busy.value ? 1 : 0, failed: 0 })))
let pen: CanvasRenderingContext2D | null = null
// The last position of each pointer, so that a hand resting on the glass is not joined to the finger that writes.
const lastPoints = new Map<number, { x: number, y: number }>()
let resizeObserver: ResizeObserver | undefined

// Resizing clears a canvas, so a canvas with strokes keeps its pixels and shape, and is only displayed smaller.
function fitCanvas() {
  const canvas = pad.value
  if (!canvas || !isEmpty.value) return
  const scale = Math.max(1, devicePixelRatio)
  width.value = canvas.offsetWidth
  canvas.width = Math.round(canvas.clientWidth * scale)
  canvas.height = Math.round(props.height * scale)
  pen = canvas.getContext('2d')
  if (!pen) return
  pen.scale(scale, scale)
  pen.lineCap = pen.lineJoin = 'round'
  pen.strokeStyle = '#111'
}

onMounted(() => {
  resizeObserver = new ResizeObserver(fitCanvas)
  resizeObserver.observe(pad.value!)
})
onBeforeUnmount(() => resizeObserver?.disconnect())

const shape = computed(() => isEmpty.value ? { height: `${props.height}px` } : { maxWidth: `${width.value}px`, aspectRatio: width.value / props.height })

function pointOf(event: PointerEvent) {
  const zoom = pad.value!.offsetWidth / width.value
  return { x: event.offsetX / zoom, y: event.offsetY / zoom }
}

function startStroke(event: PointerEvent) {
  if (busy.value) return
  pad.value?.setPointerCapture(event.pointerId)
  lastPoints.set(event.pointerId, pointOf(event))
}

function extendStroke(event: PointerEvent) {
  const last = lastPoints.get(event.pointerId)
  if (!last || !pen) return
  const now = pointOf(event)
  pen.lineWidth = Math.min(4, Math.max(1.6, 5 - Math.hypot(now.x - last.x, now.y - last.y) / 6))
  pen.beginPath()
  pen.moveTo(last.x, last.y)
  pen.lineTo(now.x, now.y)
  pen.stroke()
  lastPoints.set(event.pointerId, now)
  isEmpty.value = false
}

const endStroke = (event: PointerEvent) => lastPoints.delete(event.pointerId)

function clear() {
  isEmpty.value = true
  fault.value = ''
  fitCanvas()
}

async function saveSignature() {
  const send = props.send
  busy.value = true
  fault.value = ''
  try {
    const picture = await new Promise<Blob | null>(done => pad.value?.toBlob(done, 'image/png'))
    if (picture) await send?.(await upload(picture, `${props.name}.png`))
  }
  catch (thrown) {
    fault.value = asProblem(thrown).message
  }
  finally {
    busy.value = false
  }
}
</script>

<template>
  <div class="signature">
    <canvas ref="pad" :style="shape" role="img" :aria-label="`${name}书写区`"
      @pointerdown="startStroke" @pointermove="extendStroke" @pointerup="endStroke" @pointercancel="endStroke" />
    <div class="acts">
      <span v-if="isEmpty" class="hint">请在框内书写{{ name }}</span>
      <el-button v-else type="primary" :loading="busy" @click="saveSignature">确认{{ name }}</el-button>
      <el-button :disabled="isEmpty || busy" @click="clear">重写</el-button>
    </div>
    <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
  </div>
</template>

<style scoped>
canvas {
  display: block; width: 100%; max-width: 520px; border: 1px solid #cfd7d3; border-radius: var(--radius);
  background: #fff; touch-action: none; cursor: crosshair;
}
.acts { display: flex; align-items: center; gap: var(--gap-2); margin-top: var(--gap-2); }
</style>
