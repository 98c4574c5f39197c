<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import type { RowOf } from '@/api/served'
import FigureLink from '@/ui/FigureLink.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { numberText } from '@/ui/format'

const props = defineProps<{ exam: RowOf<'/api/exams'> }>()
const { data, reload } = useLoad(() => get(`/api/exams/${props.exam.id}/results`))
useLive('sittings', () => void reload(), 3_000)
const maxCount = computed(() => Math.max(1, ...data.value?.tenths.map(tenth => tenth.value ?? 0) ?? []))
</script>

<template>
  <template v-if="data">
    <h3 class="subheading">成绩 <RouterLink v-if="data.own" :to="`/courses/${exam.courseId}/analysis`">试题分析</RouterLink></h3>
    <div class="figures">
      <p v-for="figure in data.figures" :key="figure.title"><b><FigureLink :figure="figure" /></b>{{ figure.title }}</p>
      <p v-if="data.mean !== null"><b>{{ numberText(data.mean, 1) }}</b>平均分</p>
    </div>
    <figure v-if="data.mean !== null" class="in-column-close gap-above">
      <div class="tenths">
        <p v-for="tenth in data.tenths" :key="tenth.path">
          <FigureLink v-if="tenth.value" :figure="tenth" /><i :style="{ height: `${(tenth.value ?? 0) / maxCount * 120}px` }" /><small>{{ tenth.title }}</small>
        </p>
        <span class="pass" :style="{ left: `${exam.passScore / exam.fullScore * 100}%` }" />
      </div>
      <figcaption class="hint">各分数段的人数；虚线为合格线 {{ exam.passScore }} 分。</figcaption>
    </figure>
  </template>
</template>

<style scoped>
h3 a { margin-left: var(--gap-3); font-size: var(--text); font-weight: 400; }
.figures { display: flex; flex-wrap: wrap; gap: var(--gap-2) 40px; color: var(--ink-2); }
b { display: block; color: var(--ink); font-size: var(--text-figure); }
.tenths { position: relative; display: grid; grid-template-columns: repeat(10, minmax(0, 1fr)); align-items: end; text-align: center; }
i { display: block; margin: 0 4px; background: var(--series-1); }
small { display: block; overflow: hidden; border-top: 1px solid var(--ink-3); color: var(--ink-2); font-size: 12px; white-space: nowrap; }
.pass { position: absolute; top: 0; bottom: 18px; border-left: 2px dashed var(--overdue); }
</style>
