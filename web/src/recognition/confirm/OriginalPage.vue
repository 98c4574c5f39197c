<script setup lang="ts">
import { computed, ref } from 'vue'
import { type ReadPage, heightOf, widthOf } from '../page'
import type { Proposal } from './proposal'

/** One page of the paper, with a numbered box around each proposed value. */
const props = defineProps<{ pages: (ReadPage & { address: string })[], proposals: Proposal[], current?: string }>()
const emit = defineEmits<{ pick: [key: string] }>()
const number = defineModel<number>({ required: true })
const isEnlarged = ref(false)
const page = computed(() => props.pages[number.value - 1])
const marks = computed(() => props.proposals.flatMap(({ key, place, state, doubt }, at) =>
  (place?.page === number.value ? [{ key, box: place.box, count: at + 1, look: state === 'open' && doubt ? 'doubted' : state }] : [])))
</script>

<template>
  <section class="original" aria-label="原件">
    <header>
      <b>原件</b><span class="quiet grow">{{ page.source === 'layer' ? '取自文件自带的文字' : '扫描件，在本机识别' }}</span>
      <template v-if="pages.length > 1">
        <button type="button" aria-label="上一页" :disabled="number === 1" @click="number--">‹</button>
        第{{ number }}页，共{{ pages.length }}页
        <button type="button" aria-label="下一页" :disabled="number === pages.length" @click="number++">›</button>
      </template>
      <button type="button" @click="isEnlarged = !isEnlarged">{{ isEnlarged ? '缩小' : '放大' }}</button>
    </header>
    <div class="sheet">
      <svg :viewBox="`0 0 ${page.width} ${page.height}`" :class="{ enlarged: isEnlarged }" role="img" :aria-label="`原件第${number}页`">
        <image :href="page.address" :width="page.width" :height="page.height" />
        <g v-for="{ key, box, count, look } in marks" :key="key" :class="[look, { current: key === current }]" @click="emit('pick', key)">
          <rect :x="box.left - 4" :y="box.top - 2" :width="widthOf(box) + 8" :height="heightOf(box) + 4" rx="6" />
          <circle :cx="box.right + 28" :cy="box.top + heightOf(box) / 2" r="22" />
          <text :x="box.right + 28" :y="box.top + heightOf(box) / 2 + 10">{{ count }}</text>
        </g>
      </svg>
    </div>
  </section>
</template>

<style scoped>
.original { display: flex; flex-direction: column; }
header button { padding: 2px 8px; border: 0; background: none; color: var(--accent); font: inherit; cursor: pointer; }
header button:disabled { opacity: 0.4; }
.sheet { flex: 1; min-height: 0; padding: 12px; overflow: auto; background: var(--line); }
svg { display: block; width: 100%; }
.enlarged { width: 220%; }
g { color: #636d67; cursor: pointer; }
.confirmed { color: #2e8b57; }
.doubted { color: #a36f00; }
.dropped { opacity: 0.35; }
rect { fill: transparent; stroke: currentcolor; stroke-width: 3; }
.open rect { stroke-dasharray: 10 6; }
.current rect { fill: rgb(255 200 0 / 22%); stroke-width: 5; }
circle { fill: currentcolor; }
text { fill: #fff; font-size: 28px; text-anchor: middle; }
</style>
