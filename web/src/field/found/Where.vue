<script setup lang="ts">
import { computed } from 'vue'
import { distanceText, here, metres } from '../link/place'
import type { Notebook } from '../notebook/notebook'
import Entry from '../ui/Entry.vue'
import { complain } from '../ui/feedback'
import { byDistance, countyAt, nearMetres, type Source } from './near'
import { note, pointOf, position, stillHere } from './sighting'
import { area } from './surroundings'

/** Shows the location of the sighting and any registered sources nearby. */
const { book } = defineProps<{ book: Notebook }>()
defineEmits<{ pick: [source: Source | undefined] }>()
const point = computed(() => pointOf(book.visit) ?? stillHere(book.visit))
const sortedSources = computed(() => point.value && area.value ? byDistance(area.value.sources, point.value) : [])
const nearSources = computed(() => sortedSources.value.filter(one => one.away <= nearMetres))
const pickedSource = computed(() => area.value?.sources.find(one => one.id === book.visit.sighted!.enterpriseId))
const county = computed(() => book.visit.sighted!.division.slice(0, 6) || countyAt(area.value?.counties ?? [], point.value, area.value?.sources))
const hasMoved = computed(() => !!here.value && (!point.value || metres(point.value, here.value) > 30))

const headline = computed(() => {
  if (pickedSource.value) return pickedSource.value.name
  if (!area.value) return '污染源名单尚未下载'
  return !point.value ? '尚未定位' : nearSources.value.length > 0 ? `附近有 ${nearSources.value.length} 家已登记` : '附近无已登记的污染源'
})
const positionText = computed(() => !point.value ? '未定位也可记录，请填写详细地点' : `已定位，误差 ${Math.round(book.visit.content.accuracy ?? here.value?.accuracy ?? 0)} 米`
  + (nearSources.value.length === 0 && sortedSources.value[0] ? `；最近一家在 ${distanceText(sortedSources.value[0].away)}外` : ''))
const chooseCounty = (event: Event) => note(book, { division: (event.target as HTMLSelectElement).value }).catch(complain)
</script>

<template>
  <section class="pad where">
    <h2>{{ headline }}</h2>
    <p class="line hint">
      {{ positionText }}
      <button v-if="pickedSource" type="button" class="plain" @click="$emit('pick', undefined)">不是该单位</button>
      <button v-else-if="hasMoved" type="button" class="plain" @click="note(book, { division: '' }, position()).catch(complain)">改用当前位置</button>
    </p>
    <div v-if="!pickedSource && nearSources.length" class="rows card">
      <button v-for="{ source, away } in nearSources.slice(0, 5)" :key="source.id" type="button" class="row" @click="$emit('pick', source)">
        <span class="grow">{{ source.name }}<span class="hint">{{ distanceText(away) }}</span></span><b class="good">选择该单位</b>
      </button>
    </div>
    <div class="pair">
      <label v-if="!pickedSource && area && area.counties.length > 1" class="field county">区县
        <select :value="county" @change="chooseCounty">
          <option value="" disabled>请选择</option>
          <option v-for="one in area.counties" :key="one.code" :value="one.code">{{ one.name }}</option>
        </select>
      </label>
      <Entry label="地点" :value="book.visit.content.place" :save="place => note(book, {}, { place })" placeholder="村名、路名" />
    </div>
  </section>
</template>

<style scoped>
.where { gap: 6px; background: var(--near-soft); }
.plain { flex: none; }
.pair > .county { flex: 0 0 112px; }
</style>
