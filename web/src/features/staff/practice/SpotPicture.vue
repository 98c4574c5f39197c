<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { Schemas } from '@/api/served'
import type { Pin } from './pins'

type Point = Schemas['ScenePoint']

/** Shows the pictures of a scene with their pins. When the picture accepts clicks, the arrow keys move a crosshair and Enter clicks there. */
const props = defineProps<{
  /** Address of the scene or run. */
  at: string
  pictures: readonly string[]
  pins: readonly Pin[]
  misses?: readonly Point[]
  /** Place of the pin that is open. */
  chosen?: number
  aiming?: boolean
}>()
const emit = defineEmits<{ point: [point: Point, /** Width of the picture by its height. */ shape: number], choose: [place: number] }>()
defineSlots<{ default?: (props: { picture: string }) => unknown }>()

const [chosenPicture, image, crosshair] = [ref(''), ref<HTMLImageElement>(), ref({ x: 0.5, y: 0.5 })]
const picture = computed(() => (props.pictures.includes(chosenPicture.value) ? chosenPicture.value : props.pictures[0]!))
const shownPins = computed(() => props.pins.filter(pin => pin.at.picture === picture.value))
watch(() => props.chosen, place => { chosenPicture.value = props.pins.find(pin => pin.place === place)?.at.picture ?? chosenPicture.value })

const clampShare = (share: number) => Math.round(Math.min(1, Math.max(0, share)) * 1000) / 1000
const styleAt = ({ x, y }: { x: number, y: number }) => ({ left: `${x * 100}%`, top: `${y * 100}%` })
const move = (x: number, y: number) => { crosshair.value = { x: clampShare(crosshair.value.x + x / 40), y: clampShare(crosshair.value.y + y / 30) } }
function emitPoint() {
  if (props.aiming) emit('point', { picture: picture.value, ...crosshair.value }, image.value!.width / image.value!.height)
}
function onClick(event: MouseEvent) {
  // The second click of a double click would count as a second miss.
  if (event.detail > 1) return
  const box = image.value!.getBoundingClientRect()
  crosshair.value = { x: clampShare((event.clientX - box.left) / box.width), y: clampShare((event.clientY - box.top) / box.height) }
  emitPoint()
}
</script>

<template>
  <div class="spot-picture">
    <div class="window">
      <div class="frame">
        <img ref="image" :src="`${at}/pictures/${picture}`" :alt="aiming ? '场景图：点击，或用方向键移动后按回车' : '场景图'" :class="{ aiming }" draggable="false"
          :tabindex="aiming ? 0 : undefined" @click="onClick" @keydown.enter="emitPoint" @keydown.left.prevent="move(-1, 0)" @keydown.right.prevent="move(1, 0)"
          @keydown.up.prevent="move(0, -1)" @keydown.down.prevent="move(0, 1)">
        <i class="sight" :style="styleAt(crosshair)" />
        <template v-for="(miss, index) in misses" :key="index"><i v-if="miss.picture === picture" class="miss" :style="styleAt(miss)">✕</i></template>
        <template v-for="pin in shownPins" :key="pin.place">
          <i v-if="pin.kind === 'fault'" class="box" :style="{ ...styleAt(pin.at), width: `${pin.width * 100}%`, height: `${pin.height * 100}%` }" />
          <button type="button" class="pin" :class="[pin.look, { chosen: pin.place === chosen }]" :title="pin.name" :aria-label="pin.name"
            :style="styleAt(pin.kind === 'fault' ? { x: clampShare(pin.at.x - pin.width / 2), y: clampShare(pin.at.y - pin.height / 2) } : pin.at)"
            @click="emit('choose', pin.place)">
            {{ pin.place + 1 }}
          </button>
        </template>
      </div>
    </div>
    <p class="others">
      <el-radio-group v-if="pictures.length > 1" :model-value="picture" size="small" aria-label="照片"
        @update:model-value="one => { chosenPicture = String(one) }">
        <el-radio-button v-for="(one, index) in pictures" :key="one" :value="one">第{{ index + 1 }}张</el-radio-button>
      </el-radio-group>
      <span class="hint slide">左右滑动，查看整张图。</span>
      <slot :picture="picture" />
    </p>
  </div>
</template>

<style scoped>
.spot-picture { min-width: 0; text-align: center; }
.frame { position: relative; display: inline-block; max-width: 100%; vertical-align: top; user-select: none; }
img { display: block; max-width: 100%; max-height: max(360px, 100vh - 230px); border-radius: var(--radius); }
.aiming { cursor: crosshair; }
.frame > i, .pin { position: absolute; transform: translate(-50%, -50%); }
.frame > i { font-style: normal; pointer-events: none; }
.sight { display: none; width: 26px; height: 26px; border: 2px solid var(--ink); border-radius: 50%; box-shadow: 0 0 0 2px #fff; }
img:focus-visible + .sight { display: block; }
.miss { color: var(--overdue); font-size: 20px; font-weight: 700; text-shadow: 0 0 3px #fff; }
.box { border: 2px dashed var(--overdue); border-radius: 8px; box-shadow: 0 0 0 1px rgb(255 255 255 / 70%); }
.pin { width: 30px; height: 30px; padding: 0; border: 2px solid #fff; border-radius: 50%; color: #fff; font-weight: 700; cursor: pointer; }
.open { background: var(--alarm-blue); }
.answered { background: var(--ink-2); }
.right { background: var(--in-time-text); }
.wrong { background: var(--overdue); }
.chosen { box-shadow: 0 0 0 4px var(--alarm-yellow); }
.others { display: flex; flex-wrap: wrap; align-items: center; justify-content: center; gap: var(--gap-3); margin-top: var(--gap-2); }
.slide { display: none; }
/* At the width of a phone no gauge can be read and no fault be hit. */
@media (max-width: 600px) {
  .window { overflow: auto hidden; }
  .frame { max-width: none; }
  img { height: 420px; max-width: none; max-height: none; }
  .slide { display: inline; }
}
</style>
