<script setup lang="ts">
import type { Answer } from '@/api/served'
import { plainText } from '@/ui/format'
import GradeChip from './GradeChip.vue'
import { figure, paint, purposeNote, riverText, shortClass, waterText } from './quality'

/** The class of each section and month; a cell opens its days. */
defineProps<{ year: Answer<'/api/water/year'> }>()
defineEmits<{ open: [section: string, period: string] }>()
</script>

<template>
  <div class="rolls">
    <table class="figures">
      <thead>
        <tr>
          <th scope="col" class="words">水体</th><th scope="col" class="words">断面</th>
          <th v-for="one in year.months" :key="one.period" scope="col" class="month">{{ Number(one.period.slice(5)) }}月<small v-if="!one.ended">至今</small></th>
          <th scope="col" class="month">全年<small v-if="!year.whole.ended">至上月</small></th><th scope="col" class="words">全年定类因子或主要污染指标</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="line in year.sections" :key="line.id">
          <td class="words">{{ plainText(line.river) }}</td>
          <th scope="row" class="words">{{ plainText(line.name) }} <span class="hint">{{ purposeNote(line) }}</span></th>
          <td v-for="(water, at) in line.months" :key="at" class="month">
            <button v-if="water" type="button" :style="paint(water.grade)" :title="waterText(water)" @click="$emit('open', line.id, year.months[at]!.period)">
              {{ shortClass(water.grade) }}
            </button>
            <template v-else>—</template>
          </td>
          <td class="month"><GradeChip :grade="line.year?.grade" :none="`不足${year.neededMonths}个月`" /></td>
          <td class="words long">{{ line.year?.polluting || line.year?.deciding.join('、') || '—' }}</td>
        </tr>
        <tr v-for="river in year.rivers" :key="river.name">
          <td class="words">{{ plainText(river.name) }}</td><th scope="row" class="words">河流整体</th>
          <td v-for="(state, at) in river.months" :key="at" class="month">
            <span v-if="state" class="state" :style="paint(state.grade)" :title="riverText(state)">{{ state.grade.name.replace('污染', '') }}</span>
            <template v-else>—</template>
          </td>
          <td class="month"><GradeChip :grade="river.year?.grade" :none="`不足${year.neededMonths}个月`" /></td>
          <td class="words long">{{ river.year ? riverText(river.year) : '—' }}</td>
        </tr>
        <tr class="sum">
          <th scope="row" colspan="2" class="words">优良水体比例（%）</th>
          <td v-for="one in [...year.months, year.whole]" :key="one.period" class="month" :title="`${one.sections} 个断面中 ${one.good} 个优良`">
            {{ figure(one.goodPercent, 1) }}
          </td>
          <td />
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.figures .month { padding: 3px 2px; text-align: center; }
.state { display: block; border-radius: 2px; line-height: 26px; }
button { width: 100%; min-width: 42px; height: 26px; padding: 0; border: 0; border-radius: 2px; cursor: pointer; }
</style>
