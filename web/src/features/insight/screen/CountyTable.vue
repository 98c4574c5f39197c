<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { Schemas } from '@/api/served'
import { shortRegion } from '@/ui/map/regions'
import { onlineIn, rowsIn, sumIn, type Outlets, type Tally } from './screen'
import TallyLink from './TallyLink.vue'

/** Compares the counties in a table. The table is paged if they do not fit, and turns to the page of the county being shown. */
const props = defineProps<{
  parts: readonly Schemas['ScreenKeyPart'][], county: string, outlets: Outlets, columns: readonly { word: string, tally?: Tally, tone?: string }[]
}>()
const emit = defineEmits<{ county: [code: string] }>()

const ROWS = 10
const page = ref(0)
watch(() => props.county, code => { page.value = Math.floor(Math.max(0, props.parts.findIndex(one => one.code === code)) / ROWS) })
const rows = computed(() => props.parts.slice(page.value * ROWS, (page.value + 1) * ROWS)
  .map(part => ({ ...part, online: onlineIn(props.outlets, part.code).percent })))
</script>

<template>
  <table>
    <thead>
      <tr class="quiet">
        <th>
          <button v-if="parts.length > ROWS" type="button" class="plain way" @click="page = (page + 1) % Math.ceil(parts.length / ROWS)">下一页</button>
        </th>
        <th>在线率</th><th v-for="{ word } in columns" :key="word">{{ word }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="{ code, name, online } in rows" :key="code" :class="{ chosen: code === county }">
        <th><button type="button" class="plain" @click="emit('county', code)">{{ shortRegion(name) }}</button></th>
        <td>
          <span v-if="online === undefined" class="quiet">无</span>
          <RouterLink v-else :to="rowsIn(outlets.loggers.online, code)" target="_blank" :class="online < 100 ? 'near' : 'quiet'">{{ online }}%</RouterLink>
        </td>
        <td v-for="{ word, tally, tone } in columns" :key="word">
          <TallyLink v-if="tally" :tally="tally" :division="code" :class="sumIn(tally.parts, code) ? [tone, 'some'] : 'quiet'" />
          <span v-else class="quiet">未知</span>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table { width: 100%; height: 100%; max-height: 560px; }
th, td { padding: 0; font-weight: 400; text-align: right; white-space: nowrap; }
th:first-child { text-align: left; }
thead tr { height: 44px; }
tbody tr { border-top: 1px solid var(--line); font-size: 28px; }
.chosen { background: var(--land); }
.some { font-weight: 700; }
</style>
