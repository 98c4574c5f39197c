<script setup lang="ts">
import { onBeforeUnmount, onMounted, ref } from 'vue'

/** A signature by finger. Its strokes are kept as they were drawn: x, y and milliseconds of each point. */
defineProps<{ caption: string }>()
const strokes = defineModel<number[][]>({ required: true })
const canvas = ref<HTMLCanvasElement>()
const scale = 2
// The unfinished stroke of each pointer, so that a hand resting on the glass is not joined to the finger that writes.
const activeStrokes = new Map<number, number[]>()
let startedAt = 0
let zoom = 1
let resizeObserver: ResizeObserver | undefined

const coordinatesOn = (axis: number, all = strokes.value) => all.flatMap(points => points.filter((_, at) => at % 3 === axis))

function drawStroke(points: number[]) {
  const pen = Object.assign(canvas.value!.getContext('2d')!, { lineCap: 'round', lineJoin: 'round', lineWidth: 4, strokeStyle: '#111' })
  pen.setTransform(scale * zoom, 0, 0, scale * zoom, 0, 0)
  pen.beginPath()
  pen.moveTo(points[0]!, points[1]!)
  for (let at = 0; at < points.length; at += 3) pen.lineTo(points[at]!, points[at + 1]!)
  pen.stroke()
}

// A phone may rotate when it is handed over. The signature keeps its shape, and is scaled down if the pad is now too small for it.
function fitCanvas(all: number[][]) {
  const { clientWidth, clientHeight } = canvas.value!
  Object.assign(canvas.value!, { width: clientWidth * scale, height: clientHeight * scale })
  zoom = Math.min(1, ...[clientWidth, clientHeight].map((room, axis) => room / (Math.max(0, ...coordinatesOn(axis, all)) + 8)))
  all.forEach(drawStroke)
}

onMounted(() => {
  resizeObserver = new ResizeObserver(() => fitCanvas([...strokes.value, ...activeStrokes.values()]))
  resizeObserver.observe(canvas.value!)
})
onBeforeUnmount(() => resizeObserver?.disconnect())

function draw(event: PointerEvent) {
  const stroke = activeStrokes.get(event.pointerId)
  if (!stroke) return
  stroke.push(Math.round(event.offsetX / zoom), Math.round(event.offsetY / zoom), Math.round(event.timeStamp - startedAt))
  drawStroke(stroke.slice(-6))
}

function startStroke(event: PointerEvent) {
  canvas.value!.setPointerCapture(event.pointerId)
  if (strokes.value.length + activeStrokes.size === 0) startedAt = event.timeStamp
  activeStrokes.set(event.pointerId, [])
  draw(event)
}

function endStroke({ pointerId }: PointerEvent) {
  const stroke = activeStrokes.get(pointerId)
  if (stroke) strokes.value = [...strokes.value, stroke]
  activeStrokes.delete(pointerId)
}

function clear() {
  activeStrokes.clear()
  fitCanvas([])
  strokes.value = []
}

/** Returns the signature as a PNG, without the empty margins. */
async function picture(name: string) {
  const [left, top] = [Math.min(...coordinatesOn(0)) - 8, Math.min(...coordinatesOn(1)) - 8]
  const [width, height] = [Math.max(...coordinatesOn(0)) + 8 - left, Math.max(...coordinatesOn(1)) + 8 - top]
  const cropped = Object.assign(document.createElement('canvas'), { width: width * scale, height: height * scale })
  cropped.getContext('2d')!.drawImage(canvas.value!, -left * scale, -top * scale, canvas.value!.width / zoom, canvas.value!.height / zoom)
  return new File([(await new Promise<Blob | null>(done => cropped.toBlob(done, 'image/png')))!], `${name}的签名.png`, { type: 'image/png' })
}

defineExpose({ clear, picture })
</script>

<template>
  <div class="field-of-signature">
    <canvas ref="canvas" role="img" aria-label="签名区" @pointerdown="startStroke" @pointermove="draw" @pointerup="endStroke" @pointercancel="endStroke" />
    <span>{{ caption }}</span>
  </div>
</template>

<style scoped>
.field-of-signature { position: relative; border: 2px solid var(--accent); border-radius: 10px; background: #fff; overflow: hidden; }
canvas { display: block; width: 100%; height: 340px; touch-action: none; }
span { position: absolute; right: 20px; bottom: 12px; left: 20px; padding-top: 8px; border-top: 1px solid #9aa39e; color: #46514c; pointer-events: none; }
</style>
