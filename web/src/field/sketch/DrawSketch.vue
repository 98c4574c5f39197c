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

/** 现场勘查示意图. Each stroke is kept at once; when the page is left, the drawing takes the place of the earlier one in the record. */
const { book } = defineProps<{ book: Notebook }>()
const kept = shelved<{ shapes: Shape[], changed: boolean }>(`sketch ${book.id}`, { shapes: [], changed: false })
const [canvas, tool, going] = [ref<HTMLCanvasElement>(), ref<Tool>('box'), shallowRef<Shape>()]
const shapes = computed(() => kept.now.value.shapes)
const last = computed(() => shapes.value[shapes.value.length - 1])
const change = (how: (all: Shape[]) => Shape[]) => kept.change(was => ({ shapes: how(was.shapes), changed: true }))
const naming = (at: number) => (label: string) => change(all => all.map((one, index) => index === at ? { ...one, label } : one))
const leaveField = () => (document.activeElement as HTMLElement | null)?.blur()

onMounted(() => kept.change())
watchEffect(() => { if (canvas.value) paint(canvas.value.getContext('2d')!, going.value ? [...shapes.value, going.value] : shapes.value) })

function pointOf({ offsetX, offsetY }: PointerEvent): Point {
  const within = (length: number) => Math.round(Math.min(side - 10, Math.max(10, length * side / canvas.value!.clientWidth)))
  return [within(offsetX), within(offsetY)]
}

function down(event: PointerEvent) {
  if (!event.isPrimary) return
  leaveField()
  canvas.value!.setPointerCapture(event.pointerId)
  going.value = { tool: tool.value, points: [pointOf(event)], label: '' }
}

function move(event: PointerEvent) {
  const shape = going.value
  if (!shape || !event.isPrimary) return
  going.value = { ...shape, points: [...shape.tool === 'line' ? shape.points : shape.points.slice(0, isDragged(shape.tool) ? 1 : 0), pointOf(event)] }
}

async function up(event: PointerEvent) {
  const shape = going.value
  if (!shape || !event.isPrimary) return
  going.value = undefined
  const [left, top] = shape.points[0]!
  if (!isDragged(shape.tool) || shape.points.some(([x, y]) => Math.hypot(x - left, y - top) > 20)) await change(all => [...all, shape]).catch(complain)
}

async function stored() {
  paint(canvas.value!.getContext('2d')!, shapes.value)
  const picture = (await new Promise<Blob | null>(done => canvas.value!.toBlob(done, 'image/png')))!
  const sha256 = await digest(new Uint8Array(await picture.arrayBuffer()))
  return book.visit.exhibits.find(one => one.sha256 === sha256)?.fileId
    ?? storeFile(book, new File([picture], `${sketchTitle}.png`, { type: 'image/png' }), 'paper', sketchItem)
}

async function enter() {
  leaveField()
  await kept.change()
  if (!kept.now.value.changed || book.visit.closedAt) return
  if (book.visit.signatures.length > 0 && !confirm('已经有人签字。把改过的图存入笔录，须重新读全文、重新签字。要存吗？')) return
  const present = shapes.value.length > 0 ? await stored() : undefined
  for (const { fileId, left, subject } of book.visit.exhibits.filter(one => one.itemId === sketchItem))
    if (!subject || left !== (fileId !== present))
      await book.add(() => ({ caption: { fileId, subject: sketchTitle, proves: '现场的方位和布局', place: '', left: fileId !== present } }))
  await kept.change(was => ({ ...was, changed: false }))
}

onBeforeRouteLeave(() => enter().then(() => true, (thrown: unknown) => { complain(thrown); return confirm('示意图没有存入笔录。仍然离开吗？') }))
</script>

<template>
  <Screen :title="sketchTitle" :back="`/visits/${book.id}`" white>
    <div class="pad">
      <div class="chips">
        <button v-for="(word, key) in tools" :key="key" type="button" class="chip" :aria-pressed="tool === key" @click="tool = key">{{ word }}</button>
      </div>
      <canvas ref="canvas" :width="side" :height="height" role="img" aria-label="绘图区" @pointerdown="down" @pointermove="move" @pointerup="up"
        @pointercancel="going = undefined" />
      <Entry v-if="last" :key="shapes.length" :label="`标注刚画的${tools[last.tool]}`" placeholder="名称、距离或者数量" :value="last.label"
        :save="naming(shapes.length - 1)" />
      <p v-else class="hint">上方是北。房屋、道路和流向用手指拖出来，其他的点一下。</p>
    </div>
    <template #actions>
      <button type="button" class="button" :disabled="!last" @click="change(all => all.slice(0, -1))">撤销一步</button>
      <RouterLink :to="`/visits/${book.id}`" class="button filled">存入笔录</RouterLink>
    </template>
  </Screen>
</template>

<style scoped>
.pad { gap: 10px; }
.chip { padding: 0 12px; }
canvas { width: 100%; touch-action: none; }
</style>
