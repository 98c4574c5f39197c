<script setup lang="ts">
import { inject } from 'vue'
import ScreenBlock from './ScreenBlock.vue'
import { sumIn, viewKey, type Outlets, type Tally } from './screen'
import TallyLink from './TallyLink.vue'
import type { Feed } from './useFeed'

/** The states of the outlets of one medium, in the same colours as the dots on the map. */
defineProps<{ medium: 'air' | 'water', feed: Feed<Outlets> }>()
const { division } = inject(viewKey)!

const count = (tally: Tally) => sumIn(tally.parts, division.value)
const states = ['over', 'unjudged', 'near', 'missing', 'marked', 'noLimit', 'stopped'] as const
const shownStates = (of: Outlets['air']) => states.filter(state => count(of[state]))
</script>

<template>
  <ScreenBlock v-slot="{ data: { [medium]: of } }" :title="medium === 'air' ? '废气' : '废水'" :feed="feed" :until="feed.data?.until">
    <p v-if="count(of.within) + count(of.over)" class="figure">
      <TallyLink class="big" :tally="of.within" /> <span class="quiet">/ <TallyLink :tally="of.all" /> 个未高于限值</span>
    </p>
    <p v-else class="figure quiet none">{{ count(of.unjudged) ? '数据未判定'
      : count(of.noLimit) ? '暂无可比的数据' : count(of.all) ? '暂无有效数据' : '暂无联网的排放口' }}</p>
    <div class="bar" aria-hidden="true">
      <i v-for="state in shownStates(of)" :key="state" :class="state" :style="{ flexGrow: count(of[state]) }" />
      <i v-if="count(of.within) > count(of.near)" class="fine" :style="{ flexGrow: count(of.within) - count(of.near) }" />
    </div>
    <p class="notes">
      <TallyLink v-for="state in shownStates(of).slice(0, 3)" :key="state" v-slot="{ value }" :class="state" :tally="of[state]">
        {{ of[state].title }} {{ value }}
      </TallyLink>
    </p>
  </ScreenBlock>
</template>

<style scoped>
.figure { white-space: nowrap; }
.figure > span { font-size: 26px; }
.none { font-size: 34px; line-height: 78px; }
.bar { display: flex; gap: 3px; height: 16px; margin: 4px 0 6px; }
i { flex-basis: 5px; background: currentcolor; }
.fine { color: var(--band); }
i.missing { border: 2px solid; background: none; }
</style>
