<script setup lang="ts">
import { computed, inject } from 'vue'
import { words } from '@/api/words'
import { gradesText, indexText, issuedText, type OfficialArea } from '@/features/ambient/forecasts/forecast'
import { paint } from '@/features/ambient/quality/quality'
import { dateText, plainText } from '@/ui/format'
import { viewKey } from './screen'

/** The next three days of the official forecast, with the oldest issue time among those days. */
const props = defineProps<{ area: OfficialArea, stale: boolean }>()
const { now } = inject(viewKey)!
const days = computed(() => props.area.days.filter(one => one.day >= dateText(now.value)).slice(0, 3))
const oldest = computed(() => [...days.value].sort((one, other) => one.issuedAt.localeCompare(other.issuedAt))[0])
</script>

<template>
  <section v-if="oldest" aria-label="空气质量预报" :class="{ stale }">
    <p class="notes">
      <RouterLink to="/forecast-board" target="_blank">{{ area.name }}预报</RouterLink>
      <span v-if="area.level" class="over">达到{{ words.ControlLevel[area.level].word }}预警条件</span>
      <span class="quiet cut">{{ stale ? '未获取到最新数据 · ' : '' }}{{ issuedText(oldest.issuedAt) }} {{ plainText(oldest.issuer) }}发布</span>
    </p>
    <p class="notes">
      <span v-for="one in days" :key="one.id">
        {{ Number(one.day.slice(8)) }}日 <b :style="paint(one.said.worst)">{{ gradesText(one.said).replace('污染', '') }}</b> {{ indexText(one.said) }}
      </span>
    </p>
  </section>
</template>

<style scoped>
section { min-width: 0; }
b { display: inline-block; padding: 0 6px; }
.stale b { filter: grayscale(1); }
</style>
