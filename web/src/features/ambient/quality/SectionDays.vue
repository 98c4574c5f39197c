<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { useLoad } from '@/ui/useLoad'
import { dayName, plainText } from '@/ui/format'
import GradeChip from './GradeChip.vue'
import { figure, paint, shortClass, waterText, type WaterVerdict } from './quality'

/** A month of one section: the class of each factor on each day. */
const props = defineProps<{ id: string, period: string }>()
const load = useLoad(() => get(`/api/water/sections/${props.id}`, { period: props.period }))
const rows = computed(() => {
  const { whole, days = [] } = load.data.value ?? {}
  return [...whole ? [{ name: '均值', water: whole }] : [], ...days.map(({ day, water }) => ({ name: dayName(day), water })).reverse()]
})
function cellsOf(water: WaterVerdict) {
  const { factors, grades } = load.data.value!
  return factors.map(({ code, decimals }) => {
    const part = water.parts.find(one => one.code === code)
    return { code, value: figure(part?.value, decimals), grade: part && grades[part.level - 1], apart: part?.apart }
  })
}
</script>

<template>
  <LoadState v-slot="{ data }" :load="load">
    <div class="quality">
      <header><h2>{{ plainText(data.name) }} · {{ data.periodName }}</h2><RouterLink :to="`/sites/${id}`">点位档案和数据</RouterLink></header>
      <p v-if="data.whole">{{ waterText(data.whole) }}。<span class="hint">{{ data.whole.count }} 天的均值，按 {{ data.whole.standard }} 以最差的一项定类。</span></p>
      <EmptyState v-if="!rows.length" kind="empty" title="该月无可定类的数据" />
      <div v-else class="rolls">
        <table class="figures">
          <thead>
            <tr>
              <th scope="col" class="words">日期</th><th scope="col" class="words">类别</th>
              <th v-for="one in data.factors" :key="one.code" scope="col">{{ one.name }}<small>{{ one.unit }}</small></th>
              <th scope="col" class="words">定类因子或主要污染指标</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="{ name, water } in rows" :key="name" :class="{ sum: water === data.whole }">
              <th scope="row" class="words">{{ name }}</th><td class="words"><GradeChip :grade="water.grade" /></td>
              <td v-for="{ code, value, grade, apart } in cellsOf(water)" :key="code" :title="apart ? '单独评价，不参与定类' : undefined">
                {{ value }} <span v-if="grade" class="class" :style="paint(grade)">{{ shortClass(grade) }}</span>
              </td>
              <td class="words long">{{ water.polluting || water.deciding.join('、') || '—' }}</td>
            </tr>
          </tbody>
        </table>
      </div>
    </div>
  </LoadState>
</template>

<style scoped>
.class { display: inline-block; min-width: 20px; border-radius: 2px; font-size: 12px; text-align: center; }
</style>
