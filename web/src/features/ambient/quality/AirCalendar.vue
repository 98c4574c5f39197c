<script setup lang="ts">
import { computed } from 'vue'
import { dayName, monthDays, weekdayOf } from '@/ui/format'
import { figure, paint, type AirYear } from './quality'

/** Each day of the year with its index. */
const props = defineProps<{ year: AirYear }>()
const day = defineModel<string>({ required: true })

const months = computed(() => {
  const airByDay = new Map(props.year.days.map(one => [one.day, one.air]))
  return props.year.months.map(({ period, days, goodDays }) => {
    const [first, last] = monthDays(`${period}-01`)
    const dates = Array.from({ length: Number(last.slice(8)) }, (_, at) => `${period}-${String(at + 1).padStart(2, '0')}`)
    return {
      period, days, goodDays, skipped: weekdayOf(first) - 1,
      cells: dates.filter(date => date <= props.year.until).map(date => {
        const air = airByDay.get(date)
        return { date, air, said: `${dayName(date)} ${air?.grade ? `${air.index} ${air.grade.name} ${air.primary.join('、')}` : air ? '数据不全' : '暂无有效数据'}` }
      }),
    }
  })
})
</script>

<template>
  <div class="months">
    <section v-for="{ period, days, goodDays, skipped, cells } in months" :key="period">
      <h3>{{ Number(period.slice(5)) }}月 <small class="hint">{{ days ? `优良 ${goodDays} / ${days} 天` : '没有数据' }}</small></h3>
      <div class="days">
        <span v-for="name in '一二三四五六日'" :key="name">{{ name }}</span>
        <i v-if="skipped" :style="{ gridColumn: `span ${skipped}` }" />
        <button v-for="{ date, air, said } in cells" :key="date" type="button" :style="paint(air?.grade)" :title="said" :aria-label="said"
          :aria-pressed="date === day" @click="day = date">
          {{ figure(air?.index) }}
        </button>
      </div>
    </section>
  </div>
</template>

<style scoped>
.months { display: grid; grid-template-columns: repeat(auto-fill, minmax(178px, 1fr)); gap: var(--gap-3) var(--gap-4); }
h3 { display: flex; align-items: baseline; justify-content: space-between; } small { font-size: 12px; font-weight: 400; }
.days { display: grid; grid-template-columns: repeat(7, minmax(0, 1fr)); gap: 2px; font-size: 12px; text-align: center; }
span { color: var(--ink-3); }
button { height: 22px; padding: 0; border: 0; border-radius: 2px; letter-spacing: -.3px; cursor: pointer; }
button[aria-pressed='true'] { box-shadow: 0 0 0 2px var(--ink); }
</style>
