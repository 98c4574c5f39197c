<script setup lang="ts">
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { dayName, plainText } from '@/ui/format'
import { paint } from '../quality/quality'
import { gradesText, indexText, issuedText, type OfficialArea } from './forecast'

/** The official forecast of one area, day by day. With `linked`, as in the console, each day links to its detail page. */
defineProps<{ area: OfficialArea, linked?: boolean }>()
const describeSource = (day: OfficialArea['days'][number]) => `${plainText(day.issuer)} ${issuedText(day.issuedAt)}发布`
const hasOneSource = (area: OfficialArea) => new Set(area.days.map(describeSource)).size === 1
</script>

<template>
  <section class="card">
    <header class="in-row-wide">
      <h2>{{ plainText(area.name) }}空气质量预报</h2>
      <StateTag v-if="area.level" :word="`达到${words.ControlLevel[area.level].word}预警条件`" :tone="words.ControlLevel[area.level].tone" />
      <span class="hint source">{{ hasOneSource(area) ? describeSource(area.days[0]!) : '' }}</span>
      <slot />
    </header>
    <ol>
      <li v-for="day in area.days" :key="day.id">
        <p>
          <RouterLink v-if="linked" :to="`/official-forecasts/${day.id}`">{{ dayName(day.day) }}</RouterLink><span v-else>{{ dayName(day.day) }}</span>
          <span v-if="day.revised" class="hint">（已订正）</span>
        </p>
        <p class="grades" :style="paint(day.said.worst)">{{ gradesText(day.said) }}</p>
        <p v-if="indexText(day.said)" class="index">AQI {{ indexText(day.said) }}</p>
        <p v-if="day.said.primary.length">首要污染物 {{ day.said.primary.join('、') }}</p>
        <p v-if="day.said.words">{{ plainText(day.said.words) }}</p>
        <p v-if="!hasOneSource(area)" class="hint">{{ describeSource(day) }}</p>
      </li>
    </ol>
  </section>
</template>

<style scoped>
.source { flex: 1 1 auto; }
ol { display: grid; grid-template-columns: repeat(auto-fill, minmax(148px, 1fr)); gap: var(--gap-3); margin: var(--gap-3) 0 0; padding: 0; list-style: none; }
li { font-size: 14px; overflow-wrap: anywhere; }
.grades { margin: var(--gap-1) 0; padding: 4px 8px; border-radius: var(--radius); font-weight: 600; text-align: center; }
.index { font-size: 18px; font-weight: 600; }
</style>
