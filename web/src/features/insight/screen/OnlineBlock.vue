<script setup lang="ts">
import { computed, inject } from 'vue'
import ScreenBlock from './ScreenBlock.vue'
import ScreenCurve from './ScreenCurve.vue'
import { arrivedIn, onlineIn, sumIn, viewKey, type Outlets } from './screen'
import TallyLink from './TallyLink.vue'
import type { Feed } from './useFeed'

const props = defineProps<{ feed: Feed<Outlets> }>()
const { division } = inject(viewKey)!
const online = computed(() => props.feed.data && onlineIn(props.feed.data, division.value))
const arrivals = computed(() => arrivedIn(props.feed.data?.arrivals ?? [], division.value))
const absentTallies = ({ silent, loggers }: Outlets) =>
  [{ ...silent, title: '离线' }, loggers.late, loggers.never].filter(tally => sumIn(tally.parts, division.value))
</script>

<template>
  <ScreenBlock v-slot="{ data }" title="在线率" :feed="feed">
    <p v-if="online?.all" class="figure">
      <TallyLink :tally="data.loggers.online"><span class="big">{{ online.percent }}</span> <span class="quiet">%</span></TallyLink>
      <span class="quiet">数采仪<br>{{ online.online }}/{{ online.all }}</span>
    </p>
    <p v-else class="quiet none">暂无数采仪</p>
    <p class="notes">
      <TallyLink v-for="tally in absentTallies(data)" :key="tally.title" v-slot="{ value }" class="near"
        :tally="tally">{{ tally.title }} {{ value }}</TallyLink>
    </p>
    <p v-if="arrivals.running" class="figure quiet">
      <TallyLink v-slot="{ value }" :tally="data.missing">{{ value }} 个排放口缺小时值</TallyLink>
      <ScreenCurve :values="arrivals.line" :width="80" :height="30" />
    </p>
  </ScreenBlock>
</template>

<style scoped>
.figure { display: flex; align-items: center; justify-content: space-between; white-space: nowrap; }
.command-screen .notes { gap: 0 12px; min-height: 0; }
.none { font-size: 34px; line-height: 78px; }
</style>
