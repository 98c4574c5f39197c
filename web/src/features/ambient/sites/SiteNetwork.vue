<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import RegionMap from '@/ui/RegionMap.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** The sites in use on a map, and their number by element and responsible level of government. */
const props = defineProps<{ kind?: string, level?: string }>()
const divisions = useDivisions()
const load = useLoad(() => get('/api/sites/all'))
useLive('sites', () => void load.reload(), 5000)
const selectedId = ref<string>()

const area = computed(() => divisions.chosen.replace(/(00)+$/, ''))
const openSites = computed(() => load.data.value?.filter(site => !site.closed && site.division.startsWith(area.value)) ?? [])
const kinds = computed(() => Object.entries(words.SiteKind).filter(([kind]) => openSites.value.some(site => site.kind === kind)))
const count = (kind: string, level: string) => openSites.value.filter(site => site.kind === kind && site.level === level).length
const tones = { nation: 'blue', province: 'accent', city: 'plain', county: 'paused' } as const
const points = computed(() => openSites.value
  .filter(site => (!props.kind || site.kind === props.kind) && (!props.level || site.level === props.level))
  .map(site => ({
    id: site.id, lon: site.longitude, lat: site.latitude, label: site.name, tone: tones[site.level],
    word: words.SiteLevel[site.level].word + words.SiteKind[site.kind].word,
  })))
const chosenSite = computed(() => openSites.value.find(site => site.id === selectedId.value))
</script>

<template>
  <div v-if="openSites.length && divisions.tree.length" class="network">
    <RegionMap v-model:selected="selectedId" class="map" :region="divisions.tree[0]!.code" :points="points" label="监测点位分布">
      <RouterLink v-if="chosenSite" :to="`/sites/${chosenSite.id}`" class="chosen">打开{{ plainText(chosenSite.name) }} ›</RouterLink>
    </RegionMap>
    <table>
      <thead>
        <tr>
          <th scope="col">在用点位的事权</th>
          <th v-for="({ word }, key) in words.SiteLevel" :key="key" scope="col"><i :class="tones[key]" />{{ word }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="[element, { word }] in kinds" :key="element">
          <th scope="row">{{ word }}</th>
          <td v-for="(one, key) in words.SiteLevel" :key="key">
            <RouterLink v-if="count(element, key)" :to="`/sites?state=open&kind=${element}&level=${key}`" :aria-label="`${one.word}${word}点位`">
              {{ count(element, key) }}
            </RouterLink>
            <span v-else class="hint">0</span>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.network {
  display: flex; flex-wrap: wrap; gap: var(--gap-4); align-items: flex-start; padding: var(--gap-2) var(--gap-4); border-bottom: 1px solid var(--line);
}
.map { flex: 1 1 320px; height: 222px; min-height: 0; }
.chosen { position: absolute; top: 8px; left: 8px; padding: 4px 10px; border-radius: var(--radius); background: var(--surface); box-shadow: var(--float); }
table { flex: 0 1 420px; font-size: var(--text-table); }
th, td { padding: 2px 8px; border-bottom: 1px solid var(--line); text-align: right; font-variant-numeric: tabular-nums; }
th { color: var(--ink-2); font-weight: 400; }
th:first-child { text-align: left; }
thead th { font-weight: 600; }
td a { padding: 2px 0 2px 16px; font-weight: 600; }
i { display: inline-block; width: 9px; height: 9px; margin-right: 4px; }
.plain { background: var(--ink-2); } .paused { background: var(--paused); }
.blue { background: var(--alarm-blue); } .accent { background: var(--accent); }
</style>
