<script setup lang="ts">
import { computed, inject } from 'vue'
import ScreenBlock from './ScreenBlock.vue'
import ScreenCurve from './ScreenCurve.vue'
import { onlineIn, rowsIn, viewKey, type Outlets } from './screen'
import TallyLink from './TallyLink.vue'
import type { Feed } from './useFeed'

const props = defineProps<{ feed: Feed<Outlets> }>()
const { division } = inject(viewKey)!
const online = computed(() => onlineIn(props.feed.data?.arrivals ?? [], division.value))
</script>

<template>
  <ScreenBlock v-slot="{ data }" title="在线率" :feed="feed">
    <template v-if="online.running">
      <p class="figure">
        <RouterLink :to="rowsIn(data.missing, division)" target="_blank" title="该到的小时值已到的排放口所占比例，停产的不计；点开是缺失的">
          <span class="big">{{ online.now }}</span> <span class="quiet">%</span>
        </RouterLink>
        <ScreenCurve :values="online.line" :width="126" :height="52" />
      </p>
      <p class="quiet"><TallyLink v-slot="{ value }" :tally="data.missing">{{ online.running }} 个排放口缺 {{ value }} 个</TallyLink></p>
    </template>
    <p v-else class="quiet none">没有在产的排放口</p>
    <p class="notes"><TallyLink class="near" :tally="data.silent" says /></p>
  </ScreenBlock>
</template>

<style scoped>
.figure { display: flex; align-items: center; justify-content: space-between; white-space: nowrap; }
.none { font-size: 34px; line-height: 78px; }
</style>
