<script setup lang="ts">
import { computed } from 'vue'
import type { NextAction } from '@/ui/nextActions'
import { dayText } from '@/ui/format'
import { beginning } from './beside'
import type { CaseFileView } from './case'

/** The sub-procedures of the case, and buttons to begin new ones. */
const props = defineProps<{ file: CaseFileView }>()
const emit = defineEmits<{ take: [next: NextAction] }>()
const offers = computed(() => props.file.next.filter(next => beginning.has(next.act)))
</script>

<template>
  <section v-if="file.tracks.length || offers.length" id="case-tracks" class="card in-column-close small-text" aria-label="配套措施和移送">
    <h2>配套措施、移送和救济</h2>
    <ul v-if="file.tracks.length" class="lines">
      <li v-for="track in file.tracks" :key="track.id" :class="{ over: !track.step }">
        <RouterLink :to="track.path"><b>{{ track.kind }}</b> {{ track.state }}</RouterLink>
        <span>{{ dayText(track.begunAt) }}起</span>
      </li>
    </ul>
    <p v-if="offers.some(one => !one.blocked)" class="in-row">
      <el-button v-for="one in offers.filter(each => !each.blocked)" :key="one.act" size="small" @click="emit('take', one)">{{ one.word }}</el-button>
    </p>
    <details v-if="offers.some(one => one.blocked)">
      <summary>暂不能办理 {{ offers.filter(one => one.blocked).length }} 项</summary>
      <p v-for="one in offers.filter(each => each.blocked)" :key="one.act"><b>{{ one.word }}</b> {{ one.blocked }}</p>
    </details>
  </section>
</template>

<style scoped>
.lines { display: grid; grid-template-columns: repeat(auto-fill, minmax(260px, 1fr)); gap: var(--gap-2); list-style: none; margin: 0; padding: 0; }
.lines li { display: flex; justify-content: space-between; gap: var(--gap-2); padding: var(--gap-2) var(--gap-3); border: 1px solid var(--line);
  border-left: 3px solid var(--accent); border-radius: 4px; }
.lines .over { border-left-color: var(--line); } .lines li > span, details { color: var(--ink-2); } details b { color: var(--ink); }
</style>
