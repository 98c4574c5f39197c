<script setup lang="ts">
import { computed, inject } from 'vue'
import { airWord, figure, paint, shortClass } from '@/features/ambient/quality/quality'
import { dayName } from '@/ui/format'
import DischargeBlock from './DischargeBlock.vue'
import { ageText, isOld, liesIn, sumIn, viewKey, type Outlets, type Quality } from './screen'
import ScreenBlock from './ScreenBlock.vue'
import ScreenCurve from './ScreenCurve.vue'
import TallyLink from './TallyLink.vue'
import type { Feed } from './useFeed'

/** The index of the air or the classes of the rivers, with the outlets in a line below. An area without sites shows its outlets alone. */
const props = defineProps<{ medium: 'air' | 'water', feed: Feed<Quality>, outlets: Feed<Outlets> }>()
const { division, now } = inject(viewKey)!

const air = computed(() => props.feed.data?.air.find(one => one.division === division.value))
const sections = computed(() => (props.feed.data?.sections ?? []).filter(one => liesIn(one.division, division.value)))
// Sorts the worst section first, so that it is never cut off.
const gradedSections = computed(() => sections.value.flatMap(one => (one.grade && one.day ? [{ ...one, grade: one.grade, day: one.day }] : []))
  .sort((one, other) => other.grade.level - one.grade.level))
const staleDays = computed(() => gradedSections.value.map(one => one.day).filter(day => ageText(day, now.value)).sort())
const discharge = computed(() => props.outlets.data?.[props.medium])
// The line has room for one state. It names the outlets within their limits only if there are no others.
const exception = computed(() => (['over', 'unjudged', 'missing', 'marked', 'noLimit', 'stopped'] as const)
  .find(state => discharge.value && sumIn(discharge.value[state].parts, division.value)))
</script>

<template>
  <ScreenBlock v-if="medium === 'air' ? air : sections.length" :title="medium === 'air' ? '空气' : '水'" :feed="feed" :also="[outlets]"
    :until="medium === 'air' ? air?.now?.until : undefined">
    <template v-if="medium === 'air' && air">
      <p class="figure">
        <RouterLink class="big" :to="`/air?place=${division}`" target="_blank" title="空气质量指数">{{ figure(air.now?.air.index) }}</RouterLink>
        <ScreenCurve :values="air.trend" :width="170" :height="52" />
      </p>
      <p class="grades">
        <b :style="paint(air.now?.air.grade)">{{ airWord(air) }}</b><span class="quiet cut">{{ air.now?.air.primary.join('、') }}</span>
      </p>
    </template>
    <template v-else-if="gradedSections.length">
      <p class="figure">
        <RouterLink to="/water" target="_blank" class="count" title="最新一日水质为优或良好的断面">
          <span class="big">{{ gradedSections.filter(one => one.good).length }}</span>
          <span class="quiet">
            / {{ gradedSections.length }} 个断面优良
            <span v-if="staleDays[0]" class="near cut">最早数据为{{ ageText(staleDays[0], now) }}</span>
          </span>
        </RouterLink>
      </p>
      <p class="grades sections">
        <span v-for="(one, at) in gradedSections" :key="at" :title="`${one.name} ${dayName(one.day)}`">
          <b :style="paint(one.grade)">{{ shortClass(one.grade) }}</b> <span class="near">{{ ageText(one.day, now) }}</span>
        </span>
      </p>
    </template>
    <p v-else class="quiet none">断面无数据</p>
    <p v-if="discharge && sumIn(discharge.all.parts, division)" class="notes" :class="{ stale: isOld(outlets.data?.until, now) }">
      <TallyLink v-slot="{ value }" class="quiet" :tally="discharge.all">{{ medium === 'air' ? '废气' : '废水' }}排口 {{ value }}</TallyLink>
      <TallyLink v-if="exception" v-slot="{ value }" :class="exception" :tally="discharge[exception]">{{ discharge[exception].title }} {{ value }}</TallyLink>
      <TallyLink v-else v-slot="{ value }" class="quiet" :tally="discharge.within">未高于限值 {{ value }}</TallyLink>
    </p>
  </ScreenBlock>
  <DischargeBlock v-else :medium="medium" :feed="outlets" />
</template>

<style scoped>
.figure { display: flex; align-items: center; justify-content: space-between; white-space: nowrap; }
.grades { display: flex; gap: 6px; white-space: nowrap; }
.sections { flex-wrap: wrap; height: 32px; overflow: hidden; }
.sections b { display: inline-block; }
.count { display: flex; align-items: center; gap: 8px; }
b { min-width: 38px; padding: 0 6px; text-align: center; }
.stale b { filter: grayscale(1); }
.none { font-size: 34px; line-height: 110px; }
</style>
