<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'
import { airWord, figure, hourText, paint } from './quality'

/** On the first page of the public site: the air of each county, and its worst section. */
const load = useLoad(() => get('/api/public/quality'))
const counties = computed(() => (load.data.value?.air.counties ?? []).map(place => ({
  place,
  water: load.data.value!.water.sections.flatMap(one => (one.latest && one.division.startsWith(place.division) ? [one.latest.water.grade] : []))
    .sort((one, other) => other.level - one.level)[0],
})))
</script>

<template>
  <section v-if="counties.length">
    <header>
      <h2>各区县空气和水环境质量</h2>
      <span class="hint">{{ load.data.value?.air.area.now ? `空气 ${hourText(load.data.value.air.area.now.until)}，` : '' }}水质取最差的断面</span>
    </header>
    <div>
      <RouterLink v-for="{ place, water } in counties" :key="place.division" :to="`/air?county=${place.division}`">
        {{ place.name }}<b>{{ figure(place.now?.air.index) }}</b>
        <span><i :style="paint(place.now?.air.grade)" />空气{{ airWord(place) }}</span>
        <span v-if="water"><i :style="paint(water)" />水质{{ water.name }}</span>
      </RouterLink>
    </div>
  </section>
</template>

<style scoped>
section { margin-top: var(--gap-6); }
header {
  display: flex; flex-wrap: wrap; align-items: baseline; justify-content: space-between; padding-bottom: var(--gap-2); border-bottom: 1px solid var(--line);
}
h2 { font-size: 19px; }
div { display: grid; grid-template-columns: repeat(auto-fit, minmax(112px, 1fr)); }
a { display: flex; flex-direction: column; padding: var(--gap-3) 0 var(--gap-3) var(--gap-2); border-bottom: 1px solid var(--line); color: var(--ink); }
a:hover { background: var(--surface); text-decoration: none; }
b { font-size: 36px; line-height: 1.2; }
i { display: inline-block; width: 9px; height: 14px; margin-right: 6px; vertical-align: -2px; box-shadow: inset 0 0 0 1px rgb(0 0 0 / 15%); }
</style>
