<script setup lang="ts">
import { computed } from 'vue'
import { plainText, shortText } from '@/ui/format'
import Handover from '../samples/Handover.vue'
import ServedState from '../serve/ServedState.vue'
import { discard, letters, type Letter } from './letters'
import NotTaken from './NotTaken.vue'

/** Lists everything outside the notebooks that the server has not accepted. The segments of a track are grouped together. */
const refusedLetters = computed(() => letters.now.value.filter(one => one.refused))
const tracks = computed(() => refusedLetters.value.filter(one => one.kind === 'track'))
const trackReasons = computed(() => [...new Set(tracks.value.map(one => one.refused))].map(reason => tracks.value.filter(one => one.refused === reason)))
const deleteLetters = (some: Letter[]) => confirm('删除后无法恢复，确定删除吗？') && Promise.all(some.map(one => discard(one.id)))
</script>

<template>
  <template v-for="one in refusedLetters" :key="one.id">
    <ServedState v-if="one.kind === 'served'" :about="one.about" />
    <Handover v-else-if="one.kind === 'handover'" :handover="one" />
    <div v-else-if="one.kind !== 'track'" class="card">
      <b>{{ shortText(one.at) }} {{ plainText(one.text) }}</b>
      <NotTaken :some="[one]"><button type="button" class="plain" @click="deleteLetters([one])">删除</button></NotTaken>
    </div>
  </template>
  <div v-for="some in trackReasons" :key="some[0]!.id" class="card">
    <b>{{ shortText(some[0]!.at) }} 起的轨迹，{{ some.flatMap(one => one.points).length }} 个位置</b>
    <NotTaken :some="some"><button type="button" class="plain" @click="deleteLetters(some)">删除</button></NotTaken>
  </div>
</template>
