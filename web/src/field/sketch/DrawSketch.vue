<script setup lang="ts">
import { computed, onMounted, ref, shallowRef, watchEffect } from 'vue'
import { onBeforeRouteLeave } from 'vue-router'
import { storeFile } from '../notebook/files'
import type { Notebook } from '../notebook/notebook'
import Entry from '../ui/Entry.vue'
import { complain } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { digest } from '../vault/seal'
import { shelved } from '../vault/shelved'
import { height, isDragged, paint, side, sketchItem, sketchTitle, tools, type Point, type Shape, type Tool } from './shapes'

/** 现场勘查示意图. Each stroke is stored at once. When the page is left, the drawing replaces the earlier drawing in the record. */
const { book } = defineProps<{ book: Notebook }>()
const storedSketch = shelved<{ shapes: Shape[], changed: boolean }>(`sketch ${book.id}`, { shapes: [], changed: false })
const [canvas, tool, draftShape] = [ref<HTMLCanvasElement>(), ref<Tool>('box'), shallowRef<Shape>()]
const shapes = computed(() => storedSketch.now.value.shapes)
const lastShape = computed(() => shapes.value[shapes.value.length - 1])
const changeShapes = (how: (all: Shape[]) => Shape[]) => storedSketch.change(was => ({ shapes: how(was.shapes), changed: true }))
const labelSaver = (at: number) => (label: string) => changeShapes(all => all.map((one, index) => index === at ? { ...one, label } : one))
const leaveField = () => (document.activeElement as HTMLElement | null)?.blur()

onMounted(() => storedSketch.change())
watchEffect(() => { if (canvas.value) paint(canvas.value.getContext('2d')!, draftShape.value ? [...shapes.value, draftShape.value] : shapes.value) })

function pointOf({ offsetX, offsetY }: PointerEvent): Point {
  const toCanvas = (length: number) => Math.round(Math.min(side - 10, Math.max(10, length * side / canvas.value!.clientWidth)))
  return [toCanvas(offsetX), toCanvas(offsetY)]
}

function onPointerDown(event: PointerEvent) {
  if (!event.isPrimary) return
  leaveField()
  canvas.value!.setPointerCapture(event.pointerId)
  draftShape.value = { tool: tool.value, points: [pointOf(event)], label: '' }
}

function onPointerMove(event: PointerEvent) {
  const shape = draftShape.value
  if (!shape || !event.isPrimary) return
  draftShape.value = { ...shape, points: [...shape.tool === 'line' ? shape.points : shape.points.slice(0, isDragged(shape.tool) ? 1 : 0), pointOf(event)] }
}

async function onPointerUp(event: PointerEvent) {
  const shape = draftShape.value
  if (!shape || !event.isPrimary) return
  draftShape.value = undefined
  const [left, top] = shape.points[0]!
  if (!isDragged(shape.tool) || shape.points.some(([x, y]) => Math.hypot(x - left, y - top) > 20)) await changeShapes(all => [...all, shape]).catch(complain)
}

async function storePicture() {
  paint(canvas.value!.getContext('2d')!, shapes.value)
  const picture = (await new Promise<Blob | null>(done => canvas.value!.toBlob(done, 'image/png')))!
  const sha256 = await digest(new Uint8Array(await picture.arrayBuffer()))
  return book.visit.exhibits.find(one => one.sha256 === sha256)?.fileId
    ?? storeFile(book, new File([picture], `${sketchTitle}.png`, { type: 'image/png' }), 'paper', sketchItem)
}

async function saveToRecord() {
  leaveField()
  await storedSketch.change()
  if (!storedSketch.now.value.changed || book.visit.closedAt) return
  if (book.visit.signatures.length > 0 && !confirm('已有人签字。保存修改后的示意图，须重新阅读全文并签字，是否保存？')) return
  const currentFileId = shapes.value.length > 0 ? await storePicture() : undefined
  for (const { fileId, left, subject } of book.visit.exhibits.filter(one => one.itemId === sketchItem))
    if (!subject || left !== (fileId !== currentFileId))
      await book.add(() => ({ caption: { fileId, subject: sketchTitle, proves: '现场的方位和布局', place: '', left: fileId !== currentFileId } }))
  await storedSketch.change(was => ({ ...was, changed: false }))
}

onBeforeRouteLeave(() => saveToRecord().then(() => true, (thrown: unknown) => { complain(thrown); return confirm('示意图未存入笔录。是否离开？') }))
</script>

<template>
  <Screen :title="sketchTitle" :back="`/visits/${book.id}`" white>
    <div class="pad">
      <div class="chips">
        <button v-for="(word, key) in tools" :key="key" type="button" class="chip" :aria-pressed="tool === key" @click="tool = key">{{ word }}</button>
      </div>
      <canvas ref="canvas" :width="side" :height="height" role="img" aria-label="绘图区" @pointerdown="onPointerDown" @pointermove="onPointerMove"
        @pointerup="onPointerUp"
        @pointercancel="draftShape = undefined" />
      <Entry v-if="lastShape" :key="shapes.length" :label="`标注刚画的${tools[lastShape.tool]}`" placeholder="名称、距离或数量" :value="lastShape.label"
        :save="labelSaver(shapes.length - 1)" />
      <p v-else class="hint">上方为北。房屋、道路和流向请用手指拖动绘制，其他图形点击即可添加。</p>
    </div>
    <template #actions>
      <button type="button" class="button" :disabled="!lastShape" @click="changeShapes(all => all.slice(0, -1))">撤销一步</button>
      <RouterLink :to="`/visits/${book.id}`" class="button filled">存入笔录</RouterLink>
    </template>
  </Screen>
</template>

<style scoped>
.pad { gap: 10px; }
.chip { padding: 0 12px; }
canvas { width: 100%; touch-action: none; }
</style>
